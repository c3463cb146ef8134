// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import com.google.common.base.Suppliers;
import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.RaftMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Decides which proposals a member appends while it is the leader. Thread-safe.
///
/// A write succeeds only once all of the following hold. Calls retry while they wait for the first
/// two, and while the leader slows down writes.
///
/// 1. **The cluster has a leader with an active raft key.** In a new cluster, the leader's
///    `KeyMaintenance` first commits the keys.
/// 2. **That leader admits writes.** It first surveys its peers, because they may have moved on to
///    a recovered cluster while it was down. `Membership` does that, and then calls [#admitWrites].
///    A member without peers [skips this][#admitWritesUnlessSurveyIsNeeded]. The survey ignores a
///    peer that does not respond in time, so that an outage of a minority does not stop writes.
/// 3. **No member is known to be short of disk space,** which is the [CapacityCheck].
public final class Admission {
  private static final Duration DISK_CHECK_INTERVAL = Duration.ofMillis(100);

  private final State state;
  private final CapacityCheck capacity;
  private volatile boolean awaitsSurvey = true;

  Admission(NodeSettings settings, MemberDisk disk, State state) {
    this.state = state;
    this.capacity =
        new CapacityCheck(
            settings.name().value(),
            Suppliers.memoizeWithExpiration(disk::headroom, DISK_CHECK_INTERVAL));
  }

  /// Returns a result if the proposal must not be appended.
  Optional<Result> admit(Proposal proposal) {
    return awaitsSurvey
        ? Optional.of(new Result.Refused(LogError.NO_LEADER, "The leader is still starting."))
        : capacity.admit(proposal, state);
  }

  /// Whether this member has yet to ask the others if its cluster was superseded while it was down.
  /// Until then, it admits no write.
  public boolean awaitsSurvey() {
    return awaitsSurvey;
  }

  /// Waives the survey for a member that has no peers, or that no cluster has accepted yet. The
  /// latter has just been created, or is still joining, so it has missed nothing. Must be called
  /// before another thread can find this member.
  void admitWritesUnlessSurveyIsNeeded(MemberIdentity self, List<RaftMember> members) {
    if (!self.accepted() || members.size() <= 1) {
      admitWrites();
    }
  }

  /// Records that this member's cluster has no successor, as far as a survey can tell.
  public void admitWrites() {
    awaitsSurvey = false;
  }

  public CapacityCheck capacity() {
    return capacity;
  }
}
