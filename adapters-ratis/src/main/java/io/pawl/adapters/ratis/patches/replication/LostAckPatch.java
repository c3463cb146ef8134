// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;

/// Resends entries whose acknowledgement was lost. Ratis recovers only with the next entry, which
/// may never come because clients are waiting for this one.
final class LostAckPatch {
  private final FollowerInfo follower;
  private final long timeoutMillis;

  /// The lowest index to resend if no reply arrives.
  private volatile long resendFrom = Long.MAX_VALUE;

  private volatile Timestamp waitingSince = Timestamp.currentTime();

  LostAckPatch(FollowerInfo follower, long timeoutMillis) {
    this.follower = follower;
    this.timeoutMillis = timeoutMillis;
  }

  void onSent(long firstIndex) {
    waitingSince = Timestamp.currentTime();
    resendFrom = Math.min(resendFrom, firstIndex);
  }

  /// Records that the follower lacks the entries from `nextIndex` on.
  void onRejected(long nextIndex) {
    resendFrom = Math.min(resendFrom, nextIndex);
  }

  /// Rewinds to the first unacknowledged entry. Call this only when no more replies can arrive. It
  /// never rewinds past what this appender has sent: a new leader assumes that the follower has the
  /// earlier entries.
  void rewindIfOverdue() {
    long next = Math.max(follower.getMatchIndex() + 1, resendFrom);
    if (next < follower.getNextIndex() && waitingSince.elapsedTimeMs() > timeoutMillis) {
      waitingSince = Timestamp.currentTime();
      follower.setNextIndex(next);
    }
  }
}
