// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;

/// Decides when to tell a follower of a new commit index. Ratis would wait for the next entry or
/// the next periodic heartbeat, and the follower cannot apply the committed entries until then.
///
/// An index that somebody is waiting for is sent at once. Any other is sent after a short delay,
/// because under load the next entry carries it for free.
public final class LateCommitPatch {
  /// The Ratis property with which tests change the delay.
  public static final String DELAY_MILLIS_KEY = "pawl.commit.announcement.delay.millis";

  /// Exceeds the gap between a client's consecutive writes, even on a slow disk.
  private static final long DEFAULT_DELAY_MILLIS = 25;

  private final long delayMillis;

  /// The highest commit index sent. If that request is lost, a periodic heartbeat repeats it.
  private volatile long sentIndex = RaftLog.INVALID_LOG_INDEX;

  /// The highest commit index that the follower is waiting for.
  private volatile long awaitedIndex = RaftLog.INVALID_LOG_INDEX;

  LateCommitPatch(RaftProperties properties) {
    this.delayMillis = properties.getLong(DELAY_MILLIS_KEY, DEFAULT_DELAY_MILLIS);
  }

  /// Records that the follower is waiting for an index. Calls must not overlap.
  void expedite(long index) {
    awaitedIndex = Math.max(awaitedIndex, index);
  }

  /// Only the appender's thread may call this.
  void onSent(long index) {
    sentIndex = Math.max(sentIndex, index);
  }

  boolean hasSent(long index) {
    return index <= sentIndex;
  }

  /// Returns how much longer a new commit index may wait for an entry to carry it.
  long millisLeft(Timestamp lastEntriesSentAt) {
    boolean isFollowerWaiting = !hasSent(awaitedIndex);
    return isFollowerWaiting ? 0 : delayMillis - lastEntriesSentAt.elapsedTimeMs();
  }
}
