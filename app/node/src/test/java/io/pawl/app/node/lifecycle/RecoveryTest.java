// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.error.ClusterError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.LogPosition;
import io.pawl.ports.LogSummary;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the simulation cannot show, because its damaged logs never look intact. */
final class RecoveryTest {

  @Test
  void a_member_that_was_rolled_back_does_not_promise_a_complete_log() {
    MemberIdentity self = MemberIdentity.of("n1-0000abcd", new ClusterId(1, 2), false, "n1:1", "");
    LogSummary intact = new LogSummary(new LogPosition(2, 5), List.of(), List.of(), true);
    Lifecycle lifecycle = Lifecycle.of(new Lifecycle.Settings("n1:1", true, Duration.ZERO));

    for (Event event :
        List.of(
            new Event.Opened(self, /* isCopy= */ false),
            new Event.Started(),
            new Event.Failed(ClusterError.MEMBER_LOST_DATA.fault("The log ends too early.")),
            new Event.Inspected(intact, /* canRebuildStore= */ true),
            new Event.Leave(self.clusterId(), "n2", /* hasQuorum= */ false),
            new Event.Inspected(intact, /* canRebuildStore= */ true))) {
      lifecycle = lifecycle.next(event).next();
    }

    assertThat(lifecycle.promise().completeLog()).isFalse();
  }
}
