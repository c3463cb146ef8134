// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import com.google.common.base.Suppliers;
import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import java.time.Duration;
import java.util.Optional;

/// Decides which proposals a member appends while it is the leader. Thread-safe.
public final class Admission {
  private static final Duration DISK_CHECK_INTERVAL = Duration.ofMillis(100);

  private final CapacityCheck capacity;
  private volatile boolean awaitsSurvey = true;

  Admission(NodeSettings settings, MemberDisk disk) {
    capacity =
        new CapacityCheck(
            settings.name().value(),
            Suppliers.memoizeWithExpiration(disk::headroom, DISK_CHECK_INTERVAL));
  }

  /// Returns a result if the proposal must not be appended.
  Optional<Result> admit(Proposal proposal, State state) {
    return awaitsSurvey
        ? Optional.of(new Result.Refused(LogError.NO_LEADER, "The leader is still starting."))
        : capacity.admit(proposal, state);
  }

  /// Whether this member has yet to ask the others if its cluster was superseded while it was down.
  /// Until then, it admits no write.
  public boolean awaitsSurvey() {
    return awaitsSurvey;
  }

  /// Must be called once the log has started, and before another thread can find this member.
  ///
  /// @param hasPeers whether other members may have moved on to a recovered cluster. If so, writes
  ///   wait until `Membership` has asked them
  void start(boolean hasPeers) {
    awaitsSurvey = hasPeers;
  }

  /// Records that a survey has found no successor of this member's cluster.
  public void admitWrites() {
    awaitsSurvey = false;
  }

  public CapacityCheck capacity() {
    return capacity;
  }
}
