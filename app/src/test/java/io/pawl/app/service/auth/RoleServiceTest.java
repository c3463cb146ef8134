// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.auth;

import static io.pawl.app.service.InMemoryMember.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.pipeline.Outcome;
import io.pawl.app.service.InMemoryMember;
import io.pawl.app.service.ScriptedFollower;
import io.pawl.domain.Command;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Rule;
import io.pawl.domain.login.AppRoleBinding;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.TokenSettings;
import io.pawl.domain.mount.Mount;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Exact interleavings of writes by a client that may create roles, but not update them. */
final class RoleServiceTest {
  private static final RoleName WEB = new RoleName("web");

  private final ScriptedFollower follower = new ScriptedFollower();
  private final Mount mount;

  RoleServiceTest() {
    follower.commitElsewhere(
        new Command.AddMount(
            new Mount("auth/approle/", 0, Mount.Type.APPROLE, Mount.Settings.UNSET)));
    follower.commitElsewhere(
        new Command.PutPolicy(
            Policy.of(
                PolicyName.ownedBy("bob"),
                List.of(Rule.of("auth/approle/role/*", Capability.CREATE)))));
    mount = new State(follower.leaderStore).mounts().get("auth/approle/").orElseThrow();
  }

  private static Role role(String roleId) {
    return new Role(WEB, TokenSettings.DEFAULT, new AppRoleBinding(roleId, 0, 0));
  }

  private Outcome<Role> put(Role role, long seenRevision) {
    return follower.run(
        InMemoryMember.certificate("bob"),
        Optional.of(seenRevision + "-abcdefgh"),
        0,
        () -> new RoleService().put(mount, WEB, current -> role));
  }

  @Test
  void a_retry_that_finds_its_own_role_succeeds() {
    follower.script.add(
        proposal -> {
          follower.commit(proposal).orThrow();
          return new Result.Unknown();
        });

    assertThat(resultOf(put(role("new"), follower.leader.revision()))).isEqualTo(role("new"));
  }

  @Test
  void an_idempotency_key_that_becomes_valid_before_apply_does_not_permit_an_update() {
    var unused = follower.succeed(new RoleService().put(mount, WEB, current -> role("original")));
    follower.script.add(
        proposal -> {
          follower.commitElsewhere(new Command.Noop());
          return follower.commit(proposal);
        });

    assertThat(put(role("stolen"), follower.leader.revision() + 1))
        .isInstanceOf(Outcome.Failure.class);
    assertThat(new State(follower.leaderStore).logins().role(mount.id(), WEB))
        .contains(role("original"));
  }
}
