// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.service;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.server.InMemoryMember.resultOf;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.service.access.Warnings.Warned;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Exact interleavings of writes by a client that may create roles, but not update them. */
final class RoleServiceTest {
  private static final RoleName WEB = new RoleName("web");

  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV, LOGIN, APPROLE));
  private final Mount mount;

  RoleServiceTest() {
    follower.commitElsewhere(
        new MountChange.Add(
            new Mount("auth/approle/", 0, AppRoleBinding.METHOD, Mount.Settings.UNSET)));
    follower.commitElsewhere(
        new PolicyChange.Put(
            Policy.of(
                PolicyName.ownedBy("bob"),
                List.of(Rule.of("auth/approle/role/*", Capability.CREATE)))));
    mount = MountTable.get(follower.leader.readableState(), "auth/approle/").orElseThrow();
  }

  private static Role role(String roleId) {
    return new Role(WEB, TokenSettings.DEFAULT, new AppRoleBinding(roleId, 0, 0), Annotations.NONE);
  }

  private Outcome<Optional<Role>> put(Role role, long seenRevision) {
    return put(current -> role, seenRevision);
  }

  private Outcome<Optional<Role>> put(Function<Optional<Role>, Role> edit, long seenRevision) {
    return follower.run(
        InMemoryMember.certificate("bob"),
        Optional.of(seenRevision + "-abcdefgh"),
        0,
        () ->
            RoleService.put(mount, WEB, edit, (role, context) -> completedFuture(null))
                .map(Warned::value));
  }

  @Test
  void a_retry_that_finds_its_own_role_succeeds() {
    follower.script.add(
        proposal -> {
          follower.commit(proposal).orThrow();
          return new Result.Unknown();
        });

    assertThat(resultOf(put(role("new"), follower.leader.revision()))).contains(role("new"));
  }

  @Test
  void a_retry_succeeds_even_if_its_edit_is_no_longer_valid() {
    long seenRevision = follower.leader.revision();
    Outcome<?> first = put(role("new"), seenRevision);

    Outcome<?> retry =
        put(
            current -> {
              throw new IllegalArgumentException("The role is incomplete.");
            },
            seenRevision);

    assertThat(retry).isInstanceOf(Outcome.Success.class).isEqualTo(first);
  }

  @Test
  void an_idempotency_key_that_becomes_valid_before_apply_does_not_permit_an_update() {
    var unused =
        follower.succeed(
            RoleService.put(
                mount, WEB, current -> role("original"), (role, context) -> completedFuture(null)));
    follower.script.add(
        proposal -> {
          follower.commitElsewhere(new Noop());
          return follower.commit(proposal);
        });

    assertThat(put(role("stolen"), follower.leader.revision() + 1))
        .isInstanceOf(Outcome.Failure.class);
    assertThat(LoginTable.role(follower.leader.readableState(), mount.id(), WEB))
        .contains(role("original"));
  }
}
