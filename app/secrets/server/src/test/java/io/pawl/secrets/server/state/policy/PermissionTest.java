// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static io.pawl.secrets.server.state.policy.Permission.AUTHENTICATED;
import static io.pawl.secrets.server.state.policy.Permission.CLIENT;
import static io.pawl.secrets.server.state.policy.Permission.MEMBER;
import static io.pawl.secrets.server.state.policy.Permission.OPERATOR;
import static io.pawl.secrets.server.state.policy.Permission.PUBLIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.registry.NodeName;
import io.pawl.secrets.server.state.TestState;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which kind of principal has which kind of permission. Every principal here is named "app". */
class PermissionTest {
  private static final Permission READ = Permission.on("secret/data/app/db", Capability.READ);
  private static final Permission WRITE =
      Permission.on("secret/data/app/db", Capability.CREATE, Capability.UPDATE);
  private static final Permission SEE_MOUNT = new Permission.Within("secret/");
  private static final Permission JOIN_AS_SELF = new Permission.Join(new NodeName("app"));
  private static final Permission JOIN_AS_OTHER = new Permission.Join(new NodeName("other"));
  private static final List<Permission> ALL =
      List.of(
          PUBLIC,
          AUTHENTICATED,
          CLIENT,
          OPERATOR,
          MEMBER,
          READ,
          WRITE,
          SEE_MOUNT,
          JOIN_AS_SELF,
          JOIN_AS_OTHER);

  private static final Identity APP = Identity.named("app", false);
  private static final Identity ADMIN = Identity.named("app", true);
  private static final Acl NO_POLICIES = new Acl(List.of());

  @Test
  void an_anonymous_request_has_only_public_access() {
    assertThat(granted(Principal.ANONYMOUS, NO_POLICIES)).containsExactly(PUBLIC);
  }

  @Test
  void an_unrestricted_request_has_every_permission() {
    assertThat(granted(Principal.UNRESTRICTED, Acl.ROOT)).isEqualTo(ALL);
  }

  @Test
  void a_member_is_not_a_client_and_joins_only_under_its_own_name() {
    assertThat(granted(new Principal("app", Principal.Kind.MEMBER), NO_POLICIES))
        .containsExactly(PUBLIC, AUTHENTICATED, MEMBER, JOIN_AS_SELF);
  }

  @Test
  void an_operator_has_every_permission_except_those_of_members() {
    assertThat(granted(ADMIN))
        .containsExactly(PUBLIC, AUTHENTICATED, CLIENT, OPERATOR, READ, WRITE, SEE_MOUNT);
  }

  @Test
  void a_client_has_no_implicit_access_to_values() {
    assertThat(granted(APP)).containsExactly(PUBLIC, AUTHENTICATED, CLIENT);
  }

  @Test
  void no_policy_makes_a_client_an_operator_or_a_member() {
    Rule everything =
        new Rule(new PathPattern("*"), EnumSet.complementOf(EnumSet.of(Capability.DENY)));

    assertThat(granted(APP, own(List.of(everything))))
        .containsExactly(PUBLIC, AUTHENTICATED, CLIENT, READ, WRITE, SEE_MOUNT);
  }

  @Test
  void a_suspended_principal_has_only_public_access_even_if_it_is_an_operator() {
    Policy suspension = own(List.of(Policy.DENY_ALL));

    assertThat(granted(APP, suspension)).containsExactly(PUBLIC);
    assertThat(granted(ADMIN, suspension)).containsExactly(PUBLIC);
  }

  @Test
  void a_certificate_cannot_take_the_name_of_a_role() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Identity.named("auth/approle/web", false));
  }

  @Test
  void a_denial_says_what_is_missing() {
    assertThat(WRITE.requirement()).endsWith("create or update on secret/data/app/db");
    assertThat(OPERATOR.requirement()).isEqualTo("is not an operator");
  }

  private static Policy own(List<Rule> rules) {
    return Policy.of(PolicyName.ownedBy("app"), rules);
  }

  private static List<Permission> granted(Identity identity, Policy... stored) {
    TestState state = new TestState();
    Stream.of(stored).forEach(policy -> state.execute(new PolicyChange.Put(policy)).orThrow());
    Acl acl = identity.acl(state.view());
    return granted(identity.principal(acl), acl);
  }

  private static List<Permission> granted(Principal principal, Acl acl) {
    return ALL.stream().filter(permission -> permission.isGrantedTo(principal, acl)).toList();
  }
}
