// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.Network;
import io.pawl.domain.key.Purpose;
import io.pawl.ports.testkit.Deadline;
import java.util.concurrent.atomic.AtomicLong;

/// A follower returns after the others have rotated the raft key and compacted their logs. The
/// faults strike when it has received a part of the snapshot.
public record SnapshotTransfer(Testbed cluster, Machine follower) implements Transition {
  private static final int VALUES = 6;
  private static final int VALUE_SIZE = 1_000_000;

  /// Much more than the follower receives before the snapshot begins.
  private static final int MIN_RECEIVED = 200_000;

  @Override
  public void prepare() {
    follower.service().stop();
    cluster.operator().rotate(Purpose.RAFT);
    for (int i = 0; i < VALUES; i++) {
      cluster.operator().run("PUT", "/v1/values/bulk/" + i, "x".repeat(VALUE_SIZE));
    }
    Operator.retry(() -> "all members but " + follower + " have compacted", this::compactOthers);
  }

  /// The command fails, but only after it has compacted on every member that it can reach.
  private boolean compactOthers() {
    Attempt response = cluster.operator().attempt("POST", "/v1/compaction", "");
    return response.body().contains("\"detail\":\"%s is unreachable.\"".formatted(follower));
  }

  @Override
  public void perform(Trigger trigger) {
    double threshold = Math.max(MIN_RECEIVED, trigger.aim() * VALUES * VALUE_SIZE);
    AtomicLong received = new AtomicLong();
    Network.Rule meter =
        cluster
            .network()
            .observe((flow, length) -> {
              if (flow.receiver() == follower.index() && received.addAndGet(length) > threshold) {
                trigger.fire();
              }
            });
    follower.service().start();
    Deadline.await(() -> follower + " receives a snapshot", trigger::hasStruck);
    meter.remove();
  }

  @Override
  public void conclude() {
    for (int i = 0; i < VALUES; i++) {
      cluster.operator().attempt("DELETE", "/v1/values/bulk/" + i + "?history=true", "");
    }
  }
}
