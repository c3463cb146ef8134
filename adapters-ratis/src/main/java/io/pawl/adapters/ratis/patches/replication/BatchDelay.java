// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import org.apache.ratis.util.Timestamp;

/// Decides how long new entries wait before they are sent to a follower. Ratis waits a fixed time
/// between requests, which is too long for one entry and too short for many.
///
/// Entries do not wait at all if no others are in flight. Otherwise they wait for the follower's
/// reply, for at most [#MAX_DELAY_MILLIS], so that they share a request and an fsync.
final class BatchDelay {
  private static final long MAX_DELAY_MILLIS = 5;

  private final SlowLinkPatch slowLink;

  /// Heartbeats do not count, because every read may cause one.
  private volatile Timestamp lastEntriesSentAt = Timestamp.currentTime();

  /// @param slowLink knows whether entries are in flight
  BatchDelay(SlowLinkPatch slowLink) {
    this.slowLink = slowLink;
  }

  void onEntriesSent() {
    lastEntriesSentAt = Timestamp.currentTime();
  }

  Timestamp lastEntriesSentAt() {
    return lastEntriesSentAt;
  }

  /// Returns how much longer new entries must wait, which is zero or less if they need not.
  long millisLeft() {
    return slowLink.hasEntriesInFlight() ? MAX_DELAY_MILLIS - lastEntriesSentAt.elapsedTimeMs() : 0;
  }
}
