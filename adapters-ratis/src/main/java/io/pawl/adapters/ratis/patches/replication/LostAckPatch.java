// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;

/// Resends entries to a follower if their acknowledgement was lost. Ratis recovers only with the
/// next entry, which may never come because clients are waiting for this one.
///
/// The leader sends from the follower's *next index*, and has acknowledgements up to its *match
/// index*. This patch resends by lowering the next index.
final class LostAckPatch {
  private final FollowerInfo follower;
  private final long timeoutMillis;

  /// The lowest index that this appender has sent, or that the follower has reported missing. A new
  /// leader assumes that the follower has all earlier entries, so they are never resent.
  private volatile long lowestResendIndex = Long.MAX_VALUE;

  private volatile Timestamp waitingSince = Timestamp.currentTime();

  LostAckPatch(FollowerInfo follower, long timeoutMillis) {
    this.follower = follower;
    this.timeoutMillis = timeoutMillis;
  }

  void onSent(long firstIndex) {
    waitingSince = Timestamp.currentTime();
    lowestResendIndex = Math.min(lowestResendIndex, firstIndex);
  }

  /// Records that the follower lacks the entries from `nextIndex` on.
  void onRejected(long nextIndex) {
    lowestResendIndex = Math.min(lowestResendIndex, nextIndex);
  }

  /// Rewinds to the first unacknowledged entry, if its reply is overdue. Call this only when no
  /// more replies can arrive.
  void rewindIfOverdue() {
    long firstUnacknowledged = Math.max(follower.getMatchIndex() + 1, lowestResendIndex);
    boolean wasSent = firstUnacknowledged < follower.getNextIndex();
    if (wasSent && waitingSince.elapsedTimeMs() > timeoutMillis) {
      waitingSince = Timestamp.currentTime();
      follower.setNextIndex(firstUnacknowledged);
    }
  }
}
