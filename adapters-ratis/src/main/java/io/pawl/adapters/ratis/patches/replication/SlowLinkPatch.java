// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Tracks the requests with entries that are in flight to one follower. It limits their total size,
/// the *window*, and times them out according to their size.
///
/// Ratis forgets a request after three seconds, although the request stays in the gRPC stream. On a
/// slow link, Ratis then queues duplicates behind it, and blocks the thread that also sends the
/// heartbeats.
///
/// Thread-safe. Times are values of [System#nanoTime].
final class SlowLinkPatch {
  /// The unacknowledged bytes at which further entries must wait. This is below 32 KiB, because
  /// once gRPC has buffered that much, the next send blocks, whatever its size.
  private static final int WINDOW_BYTES = 16 << 10;

  private static final int MEBIBYTE = 1 << 20;

  private record Request(long callId, int bytes) {}

  private final Deque<Request> requests = new ArrayDeque<>();
  private final long nanosPerMebibyte;
  private long bytesInFlight;

  /// When the oldest request was sent, or its predecessor was acknowledged if that was later.
  private long waitingSince;

  /// Doubles with each timeout, so that a link of any speed eventually delivers a request.
  private long timeoutFactor = 1;

  /// @param timeout the initial time that a request gets for each mebibyte, or part of one
  SlowLinkPatch(Duration timeout) {
    this.nanosPerMebibyte = timeout.toNanos();
  }

  synchronized boolean hasEntriesInFlight() {
    return !requests.isEmpty();
  }

  /// Whether further entries must wait for a reply.
  synchronized boolean isWindowFull() {
    return bytesInFlight >= WINDOW_BYTES;
  }

  synchronized void onSent(long callId, int size, long now) {
    if (requests.isEmpty()) {
      waitingSince = now;
    }
    requests.add(new Request(callId, size));
    bytesInFlight += size;
  }

  /// Records the reply to a request with entries. A follower replies to them in order.
  synchronized void onReply(long callId, long now) {
    if (requests.isEmpty() || callId < requests.element().callId()) {
      return; // The reply arrived on an earlier stream.
    }
    if (now - waitingSince <= initialTimeoutNanos()) {
      timeoutFactor = 1;
    }
    while (!requests.isEmpty() && requests.element().callId() <= callId) {
      bytesInFlight -= requests.remove().bytes();
    }
    waitingSince = now;
  }

  /// Forgets the requests of a stream that has ended.
  synchronized void forgetRequests() {
    requests.clear();
    bytesInFlight = 0;
  }

  /// Returns whether the oldest request has timed out. If so, this doubles the timeout, and the
  /// caller must end the stream.
  synchronized boolean expireIfOverdue(long now) {
    if (requests.isEmpty() || now - waitingSince <= timeoutFactor * initialTimeoutNanos()) {
      return false;
    }
    timeoutFactor *= 2;
    return true;
  }

  /// Returns the timeout of the oldest request, before any doubling.
  private long initialTimeoutNanos() {
    return nanosPerMebibyte * Math.ceilDiv(requests.element().bytes(), MEBIBYTE);
  }
}
