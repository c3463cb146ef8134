// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.LogSummary;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the simulation cannot show, because its damaged logs never look intact.
final class RecoveryTest {

  private static final Lifecycle.Settings SETTINGS =
      new Lifecycle.Settings("n1:1", SimulatedNode.ANY_DATABASE, true, Duration.ZERO);
  private static final MemberIdentity SELF =
      MemberIdentity.of("n1-0000abcd", new ClusterId(1, 2), false, "n1:1", "");
  private static final Event INSPECTED =
      new Event.Inspected(
          new LogSummary(new LogPosition(2, 5), List.of(), List.of(), /* isIntact= */ true),
          /* canRebuildStore= */ true);

  private Lifecycle lifecycle = Lifecycle.of(SETTINGS);
  private MemberIdentity manifest = SELF;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_member_that_was_rolled_back_neither_runs_nor_promises_a_complete_log(boolean restarts) {
    launch();
    accept(new Event.Started());
    accept(new Event.Failed(ClusterError.MEMBER_LOST_DATA.fault("The log ends too early.")));
    accept(INSPECTED);
    if (restarts) {
      launch();
      assertThat(lifecycle.state()).isInstanceOf(NodeState.Inspecting.class);
      accept(INSPECTED);
    }
    assertThat(lifecycle.refusal().detail()).contains("lacks entries that it has acknowledged");

    accept(new Event.Leave(SELF.clusterId(), "n2", /* hasQuorum= */ false));
    accept(INSPECTED);

    assertThat(lifecycle.promise().completeLog()).isFalse();
  }

  private void launch() {
    lifecycle = Lifecycle.of(SETTINGS);
    accept(new Event.DirectoryOpened(manifest, /* isCopy= */ false));
  }

  private void accept(Event event) {
    Lifecycle.Step step = lifecycle.next(event);
    lifecycle = step.next();
    for (Effect effect : step.transition().effects()) {
      if (effect instanceof Effect.WriteManifest write) {
        manifest = write.member().orElseThrow();
      }
    }
  }
}
