// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.harness.Network;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// The second member joins. The faults strike when the leader has appended the first configuration
/// that names it, and that entry is still on its way.
public record FirstJoin(Testbed cluster, Machine leader, Machine joiner) implements Transition {
  /// The leader writes an entry while it sends it, so the entry must travel longer than that.
  private static final Duration LATENCY = Duration.ofMillis(100);

  @Override
  public void perform(Trigger trigger) {
    Network.Rule delay =
        cluster
            .network()
            .observe((flow, length) -> {
              if (flow.initiator() == leader.index() && flow.receiver() == joiner.index()) {
                Uninterruptibles.sleepUninterruptibly(LATENCY);
                if (isJoinerInLog()) {
                  trigger.fire();
                }
              }
            });
    cluster.grow();
    Deadline.await(() -> "the leader adds " + joiner, trigger::hasStruck);
    delay.remove();
  }

  /// Configuration entries are not encrypted.
  private boolean isJoinerInLog() {
    return DataFiles.list(leader.data()).stream()
        .filter(file -> file.toString().contains("log_inprogress"))
        .anyMatch(this::namesJoiner);
  }

  private boolean namesJoiner(Path segment) {
    try {
      return Files.readString(segment, ISO_8859_1).contains(joiner.raftAddress());
    } catch (IOException closedOrUnmounted) {
      return false;
    }
  }
}
