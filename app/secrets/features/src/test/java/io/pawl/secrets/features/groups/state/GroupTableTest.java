// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.SignOnFixtures.alias;
import static io.pawl.secrets.features.state.SignOnFixtures.group;
import static io.pawl.secrets.features.state.SignOnFixtures.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Memberships.GroupSummary;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The policies that a person gets from their identity provider's groups. */
class GroupTableTest {
  private static final long METHOD = 3;
  private static final long OTHER_METHOD = 4;
  private static final String DANA = "auth/oidc/sub:dana";
  private static final String ROLE = "auth/oidc/people";

  /** Each of these groups grants the policy that has its name. */
  private static final Group DEV = group("1", "dev").with(alias("a", "Developers", METHOD));

  private static final Group ROOT = group("2", "root").with(alias("b", "Admins", METHOD));
  private static final Group GUEST = group("3", "guest").with(alias("c", "Guests", OTHER_METHOD));

  private final TestState state = TestState.bootstrapped(CATALOG);
  private final State view = state.view();

  GroupTableTest() {
    state.execute(put(DEV, ROOT, GUEST)).orThrow();
  }

  @Test
  void a_login_keeps_only_the_names_that_select_a_group_of_its_own_method() {
    assertThat(Memberships.among(List.of("Developers", "admins", "Guests"), METHOD, view))
        .contains(memberOf("Developers"));
    assertThat(Memberships.among(List.of("Developers"), OTHER_METHOD, view)).isEmpty();
  }

  @Test
  void a_group_grants_root_only_to_a_person_who_was_an_operator_at_their_login() {
    Memberships groups = memberOf("Developers", "Admins");
    Identity operator = dana(groups, /* mayOperate= */ true);
    Identity earlierLogin = dana(groups, /* mayOperate= */ false);

    assertThat(groups.grantRootIn(view)).isTrue();
    assertThat(memberOf("Developers").grantRootIn(view)).isFalse();
    assertThat(operator.permissions(view)).accepts(Permission.OPERATOR);
    assertThat(earlierLogin.permissions(view)).rejects(Permission.OPERATOR);
    assertThat(earlierLogin.allPolicies(view))
        .containsExactlyInAnyOrder(new PolicyName("dev"), PolicyName.ownedBy(DANA));
  }

  @Test
  void denying_the_role_suspends_an_operator_who_signed_in_with_it() {
    state.execute(AccessFixtures.deny(ROLE)).orThrow();

    assertThat(dana(memberOf("Admins"), /* mayOperate= */ true).permissions(view))
        .rejects(Permission.OPERATOR, Permission.CLIENT);
  }

  static Stream<Revocation> revocations() {
    return Stream.of(new GroupChange.Delete(DEV.id()), new GroupChange.DeleteAlias("a"));
  }

  @ParameterizedTest
  @MethodSource("revocations")
  void a_revocation_applies_to_existing_logins(Revocation revocation) {
    Identity dana = dana(memberOf("Developers"), /* mayOperate= */ false);
    assertThat(dana.groupPolicies(view)).isEqualTo(DEV.policies());
    assertThat(revocation.revokesSomethingIn(view)).isTrue();

    state.execute(revocation).orThrow();

    assertThat(dana.groupPolicies(view)).isEmpty();
    assertThat(revocation.revokesSomethingIn(view)).isFalse();
  }

  @Test
  void a_method_stays_reserved_for_operators_after_their_group_is_deleted() {
    assertThat(GroupTable.grantsRoot(view, ROOT.id())).isTrue();

    state.execute(new GroupChange.Delete(ROOT.id())).orThrow();

    assertThat(GroupTable.grantsRoot(view, ROOT.id())).isFalse();
    assertThat(Memberships.admitsOperators(view, METHOD)).isTrue();
    assertThat(Memberships.admitsOperators(view, OTHER_METHOD)).isFalse();
  }

  @Test
  void groups_are_listed_with_their_aliases() {
    state.execute(new GroupChange.DeleteAlias("c")).orThrow();

    assertThat(GroupTable.list(view, GroupTable.Selector.NAME))
        .containsExactly("dev", "guest", "root");
    assertThat(Memberships.groupsIn(view))
        .containsExactly(
            new GroupSummary("dev", Optional.of("Developers"), DEV.policies()),
            new GroupSummary("root", Optional.of("Admins"), ROOT.policies()),
            new GroupSummary("guest", Optional.empty(), GUEST.policies()));
  }

  private static Memberships memberOf(String... aliases) {
    return new Memberships(METHOD, ImmutableSortedSet.copyOf(aliases));
  }

  private static Identity dana(Memberships groups, boolean mayOperate) {
    Person person = new Person("oidc-dana", ROLE, /* hasOwnRules= */ true, mayOperate);
    return new Identity(DANA, ImmutableSortedSet.of(), Optional.of(groups), Optional.of(person));
  }
}
