// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.LoginFixtures.MOUNT;
import static io.pawl.secrets.features.state.LoginFixtures.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.AppRoleSlice;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.approle.state.SecretIdTable;
import io.pawl.secrets.features.jwt.state.ClaimMapping;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.features.oidc.state.OidcBinding;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.Sweepable;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.RoleOwner;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the server asks the slices about credentials and rules, outside of a command. */
class AccessQueriesTest {
  private static final Token TOKEN = TestState.token(0, 20, Optional.empty());
  private static final Bytes SECRET_ID = Token.digestOf("a");
  private static final PolicyName POLICY = new PolicyName("app");

  private final TestState state = new TestState(CATALOG);
  private final State view = state.view();

  AccessQueriesTest() {
    Stream.of(
            LoginFixtures.addMount(),
            LoginFixtures.putRole("web"),
            LoginFixtures.createSecretId("a", 10),
            TestState.create(TOKEN),
            new PolicyChange.Put(Policy.of(POLICY, List.of())))
        .forEach(command -> state.execute(command).orThrow());
  }

  static Stream<Command> revocations() {
    return Stream.of(
        new TokenChange.Revoke(TOKEN.digest()),
        new PolicyChange.Delete(POLICY),
        new MountChange.Remove(MOUNT.path()),
        LoginFixtures.deleteRole(),
        new SecretIdChange.Destroy(MOUNT.id(), WEB, SECRET_ID));
  }

  /** Otherwise, a client could fill a disk by repeating it. */
  @ParameterizedTest
  @MethodSource("revocations")
  void a_revocation_has_priority_until_it_has_taken_effect(Revocation revocation) {
    assertThat(revocation.priority()).isEqualTo(Priority.REVOCATION);
    assertThat(revocation.revokesSomethingIn(view)).isTrue();

    state.execute(revocation).orThrow();

    assertThat(revocation.revokesSomethingIn(view)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("revocations")
  void a_guard_holds_until_something_that_the_request_read_changes(Command revocation) {
    List<Premise> premises = new ArrayList<>(List.of(Premise.Mounted.of(MOUNT)));
    State recorded = Premise.recording(view, premises::add);
    assertThat(PolicyTable.get(recorded, POLICY)).isPresent();
    assertThat(LoginTable.role(recorded, MOUNT.id(), WEB)).isPresent();
    assertThat(SecretIdTable.find(recorded, MOUNT.id(), WEB, SECRET_ID)).isPresent();
    AccessGuard guard =
        new AccessGuard(premises, Optional.of(new AccessGuard.Bearer(TOKEN.digest(), 0)));

    state.execute(new PolicyChange.Put(Policy.DEFAULT)).orThrow();
    assertThat(guard.holdsIn(view)).as("after an unrelated change").isTrue();

    state.execute(revocation).orThrow();
    // A secret ID is not a rule: the command that redeems it checks it again.
    assertThat(guard.holdsIn(view)).isEqualTo(revocation instanceof SecretIdChange);
  }

  @Test
  void credentials_are_swept_once_they_have_expired() {
    assertThat(sweeps(9)).isEmpty();
    assertThat(sweeps(10)).singleElement().isInstanceOf(SecretIdChange.Sweep.class);
    assertThat(sweeps(20)).hasSize(2).allMatch(sweep -> sweep.applyWeight() == 1 << 10);

    sweeps(20).forEach(state::execute);

    assertThat(sweeps(20)).isEmpty();
  }

  private List<Command> sweeps(long now) {
    return view.slices().implementing(Sweepable.class).stream()
        .flatMap(slice -> slice.nextSweep(view, now).stream())
        .toList();
  }

  @Test
  void a_secret_id_is_found_by_its_accessor_and_valid_until_it_expires() {
    SecretId valid = SecretIdTable.valid(view, MOUNT.id(), WEB, SECRET_ID, 9).orElseThrow();

    assertThat(SecretIdTable.valid(view, MOUNT.id(), WEB, SECRET_ID, 10)).isEmpty();
    assertThat(SecretIdTable.find(view, MOUNT.id(), WEB, Bytes.ofHex(valid.accessor())))
        .contains(valid);
    assertThat(SecretIdTable.find(view, MOUNT.id(), WEB, Bytes.ofHex("00"))).isEmpty();
    assertThat(valid).hasToString("secret ID " + Token.accessorOf(SECRET_ID));
  }

  @Test
  void a_role_acts_for_its_own_principal_with_the_default_policy() {
    assertThat(LoginTable.roleNames(view, MOUNT.id())).containsExactly("web");
    assertThat(RoleOwner.find(view, new TokenSpec.Login(MOUNT.path(), MOUNT.id(), "web")))
        .contains(new Identity("auth/approle/web", ImmutableSortedSet.of(PolicyName.DEFAULT)));
    assertThat(RoleOwner.find(view, new TokenSpec.Login(MOUNT.path(), MOUNT.id(), "api")))
        .isEmpty();
  }

  @Test
  void only_a_role_that_exists_has_settings_for_its_tokens() {
    TokenSpec.Login web = new TokenSpec.Login(MOUNT.path(), MOUNT.id(), "web");
    TokenSpec.Login misspelled = new TokenSpec.Login(MOUNT.path(), MOUNT.id(), "Web");

    assertThat(RoleOwner.findTokenSpec(view, web).flatMap(TokenSpec::login)).contains(web);
    assertThat(RoleOwner.findTokenSpec(view, misspelled)).isEmpty();
  }

  @Test
  void the_roles_of_all_methods_are_listed_and_say_whether_they_admit_people() {
    state.execute(new MountChange.Add(SignOnFixtures.MOUNT)).orThrow();
    long oidc = MountTable.get(view, SignOnFixtures.MOUNT.path()).orElseThrow().id();
    Binding binding =
        new OidcBinding(SignOnFixtures.RULES, ClaimMapping.NONE, List.of("https://a"), List.of());
    Role role = new Role(WEB, TokenSettings.DEFAULT, binding, Annotations.NONE);
    state.execute(new LoginChange.PutRole(oidc, role)).orThrow();

    assertThat(RoleOwner.all(view))
        .map(TokenSpec.Login::principal, login -> RoleOwner.isForPeople(view, login))
        .containsExactly(tuple("auth/approle/web", false), tuple("auth/oidc/web", true));
  }

  @Test
  void a_method_stays_delegated_after_an_operator_has_overwritten_the_role() {
    Role role = LoginTable.role(view, MOUNT.id(), WEB).orElseThrow();
    assertThat(RoleOwner.hasDelegate(view, MOUNT.id())).isFalse();

    state.execute(new LoginChange.PutRole(MOUNT.id(), role, /* byDelegate= */ true)).orThrow();
    state.execute(new LoginChange.PutRole(MOUNT.id(), role, /* byDelegate= */ false)).orThrow();

    assertThat(RoleOwner.hasDelegate(view, MOUNT.id())).isTrue();
  }

  @Test
  void a_secret_id_is_traced_to_its_creator_until_it_expires() {
    SecretId created =
        new SecretId(Token.digestOf("b"), 0, 10, 1, ImmutableSortedMap.of(), List.of("dana"));
    state.execute(new SecretIdChange.Create(MOUNT.id(), WEB, created)).orThrow();
    AppRoleSlice slice = new AppRoleSlice();

    assertThat(slice.createdBy(view, creators -> creators.contains("dana"), 9))
        .containsExactly("secret ID " + created.accessor() + " of auth/approle/web");
    assertThat(slice.createdBy(view, creators -> creators.contains("dana"), 10)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 5, 50", "7, 20, 7, 20", "70, 80, 50, 50"})
  void a_mount_supplies_the_default_ttl_and_caps_the_maximum(
      long ttl, long maxTtl, long grantedTtl, long grantedMaxTtl) {
    Mount mount = MOUNT.with(new Mount.Settings("", 5, 50, ValueSettings.UNSET));
    Role role =
        new Role(
            WEB,
            new TokenSettings(ImmutableSortedSet.of(), false, ttl, maxTtl, 0, 0, 0),
            new AppRoleBinding("id", 0, 0),
            Annotations.NONE);

    assertThat(role.tokenSpec(mount, role.identity(mount), "", ImmutableSortedMap.of()).lifetime())
        .isEqualTo(new Lifetime(grantedTtl, grantedMaxTtl, 0, 0, true));
  }

  @Test
  void mounts_are_listed_in_order_including_the_initial_one() {
    assertThat(MountTable.all(view)).containsExactly(MOUNT, KvMounts.DEFAULT);
    assertThat(MountTable.all(view)).filteredOn(KvMounts::isKv).containsExactly(KvMounts.DEFAULT);
    assertThat(MountTable.all(view))
        .map(mount -> mount.type().toString())
        .containsExactly("approle", "kv2");
  }
}
