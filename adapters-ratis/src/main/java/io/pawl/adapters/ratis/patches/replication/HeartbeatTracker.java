// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

/// Tracks the heartbeats to one follower and its replies, so that [Leadership] can choose whom to
/// send a heartbeat next.
///
/// An appender numbers its requests with increasing call IDs, from 0 on, and each reply has the ID
/// of its request. Any thread may read the tracker.
final class HeartbeatTracker {
  private static final long NO_CALL = -1;

  private volatile long lastHeartbeatCallId = NO_CALL;
  private volatile long highestRepliedCallId = NO_CALL;
  private volatile long lastReplyNanos = System.nanoTime();

  /// Only the appender's thread may call this.
  void onHeartbeatSent(long callId) {
    lastHeartbeatCallId = callId;
  }

  /// Records the reply to any request, with or without entries. Calls must not overlap.
  void onReply(long callId, long nowNanos) {
    highestRepliedCallId = Math.max(highestRepliedCallId, callId);
    lastReplyNanos = nowNanos;
  }

  /// Whether a heartbeat was sent with this call ID or a later one.
  boolean hasSentSince(long callId) {
    return lastHeartbeatCallId >= callId;
  }

  /// Whether a heartbeat is in flight. A lost one counts until a later request gets a reply.
  boolean isHeartbeatPending() {
    return lastHeartbeatCallId > highestRepliedCallId;
  }

  /// Returns when the last reply arrived, or when this tracker was created if none has.
  long lastReplyNanos() {
    return lastReplyNanos;
  }
}
