// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Write;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.WriteLimits;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Slows down writes as a member's disk approaches a threshold of its [Headroom]. Thread-safe.
///
/// The leader learns of the members' disks from a survey, twice a second. An application can take
/// far more space in that time than the thresholds allow for. The leader therefore *charges* each
/// commit with the most space that it can take. Once the charges since the last survey exceed half
/// of a member's spare space, further commits must wait for the next survey. The other half is for
/// commits that the member had yet to write when it measured its disk.
///
/// Writes thus pass a threshold by about one transaction, unless a member is slow to respond.
final class WritePacer {
  /// A changed row can replace a page of 4 KiB, for which an engine can take three times that.
  private static final long CHARGE_PER_ROW = 12 << 10;

  /// Each byte takes one byte in the log and one in the store, and raises the thresholds by almost
  /// three, because it adds that much to the estimated [copy][Headroom#copyBytes] of the data.
  private static final long CHARGE_PER_BYTE = 5;

  /// The headroom of each member that responded to the last survey.
  private volatile List<Headroom> surveyed = List.of();

  private final AtomicLong chargedSinceSurvey = new AtomicLong();

  /// Starts over from the results of a new survey.
  void reset(List<Headroom> members) {
    surveyed = members;
    chargedSinceSurvey.set(0);
  }

  /// Charges a commit, or returns a refusal. That is `NO_LEADER`, because callers retry this error.
  Optional<Result> admit(Commit commit) {
    long charged = chargedSinceSurvey.get();
    for (Headroom member : surveyed) {
      if (charged > member.spareBytes(commit.priority()) / 2) {
        return Optional.of(
            new Refused(
                LogError.NO_LEADER,
                "The leader is slowing down writes, because a member's disk is nearly full."));
      }
    }
    chargedSinceSurvey.addAndGet(commit.writes().stream().mapToLong(WritePacer::chargeFor).sum());
    return Optional.empty();
  }

  private static long chargeFor(Write write) {
    return CHARGE_PER_ROW + CHARGE_PER_BYTE * WriteLimits.sizeOf(write.key(), write.value());
  }
}
