// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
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

  @Test
  void only_commands_that_make_room_or_withdraw_access_outrank_a_restore() {
    Command login = cluster.commandOf(cluster.member.tokens.loginWithCertificate(""));

    assertThat(new PolicyChange.Put(Policy.DEFAULT).priority()).isEqualTo(Priority.ROUTINE);
    assertThat(login.priority()).isEqualTo(Priority.CREDENTIAL);
    assertThat(new RestoreChange.Begin().priority()).isEqualTo(Priority.RESTORE);
    assertThat(new MountChange.Sweep(0, List.of()).priority()).isEqualTo(Priority.SWEEP);
    assertThat(new TokenChange.Sweep(0, List.of()).priority()).isEqualTo(Priority.SWEEP);
    assertThat(new MountChange.Remove("secret/").priority()).isEqualTo(Priority.REVOCATION);
    assertThat(AccessFixtures.revoke("x").priority()).isEqualTo(Priority.REVOCATION);
    assertThat(AccessFixtures.deny("app").priority()).isEqualTo(Priority.ESSENTIAL);
    assertThat(new PolicyChange.Delete(PolicyName.ownedBy("app")).priority())
        .isEqualTo(Priority.ESSENTIAL);
  }
}
