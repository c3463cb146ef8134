// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static io.pawl.domain.machine.Prioritized.priorityOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Restorer;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the server tells a leader that is short of disk space or memory. */
final class CommandPriorityTest {
  private final ScriptedFollower cluster = new ScriptedFollower(List.of());
  private final State state = cluster.leader.readableState();

  @Test
  void only_commands_that_make_room_or_withdraw_access_outrank_a_restore() {
    Command login = cluster.commandOf(cluster.member.tokens.loginWithCertificate(""));

    assertThat(priorityOf(new PolicyChange.Put(Policy.DEFAULT))).isEqualTo(Priority.ROUTINE);
    assertThat(priorityOf(login)).isEqualTo(Priority.CREDENTIAL);
    assertThat(priorityOf(new RestoreChange.Begin())).isEqualTo(Priority.RESTORE);
    assertThat(priorityOf(new MountChange.Sweep(0, List.of()))).isEqualTo(Priority.SWEEP);
    assertThat(priorityOf(new TokenChange.Sweep(0, List.of()))).isEqualTo(Priority.SWEEP);
    assertThat(priorityOf(new MountChange.Remove("secret/"))).isEqualTo(Priority.REVOCATION);
    assertThat(priorityOf(AccessFixtures.revoke("x"))).isEqualTo(Priority.REVOCATION);
    assertThat(priorityOf(AccessFixtures.deny("app"))).isEqualTo(Priority.ESSENTIAL);
    assertThat(priorityOf(new PolicyChange.Delete(PolicyName.ownedBy("app"))))
        .isEqualTo(Priority.ESSENTIAL);
  }

  @Test
  void a_change_to_the_rules_may_be_the_last_step_of_a_restore() {
    long before = state.revision();

    cluster.commitElsewhere(AccessFixtures.deny("app"));

    assertThat(Restorer.of(state).mayHaveFinishedSince(before, state)).isTrue();
    assertThat(Restorer.of(state).mayHaveFinishedSince(state.revision(), state)).isFalse();
  }
}
