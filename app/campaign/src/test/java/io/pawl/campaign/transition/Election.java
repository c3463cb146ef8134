// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.harness.Network;
import java.time.Duration;

/// The leader is partitioned for a few seconds. The faults strike while the others replace it.
public record Election(Testbed cluster, Machine leader) implements Transition {
  /// The longest election timeout, and some time for the votes.
  private static final Duration WINDOW = Duration.ofMillis(1500);

  private static final Duration PARTITION = Duration.ofSeconds(3);

  @Override
  public void perform(Trigger trigger) {
    Network.Rule partition = cluster.network().stall(flow -> flow.involves(leader.index()));
    trigger.fireWithin(WINDOW);
    Uninterruptibles.sleepUninterruptibly(PARTITION);
    partition.remove();
  }
}
