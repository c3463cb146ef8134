// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;

/// Resends entries whose acknowledgement was lost. Ratis recovers only with the next entry, which
/// may never come because clients are waiting for this one.
final class LostAckPatch {
  private final FollowerInfo follower;
  private final long timeoutMillis;

  /// The lowest index that this appender has sent, or that the follower has reported missing. It
  /// never rises, because the match index already excludes what has been acknowledged.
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

  /// Rewinds to the first unacknowledged entry, but not below [#resendFrom], because a new leader
  /// assumes that the follower has the earlier entries. Call this only when no more replies can
  /// arrive.
  void rewindIfOverdue() {
    long next = Math.max(follower.getMatchIndex() + 1, resendFrom);
    if (next < follower.getNextIndex() && waitingSince.elapsedTimeMs() > timeoutMillis) {
      waitingSince = Timestamp.currentTime();
      follower.setNextIndex(next);
    }
  }
}
