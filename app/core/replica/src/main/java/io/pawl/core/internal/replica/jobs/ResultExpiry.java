// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The state machine stores the result of each request, so that a retry gets that result instead of
/// taking effect again. This job drops the results that no retry needs any longer.
///
/// To determine their age, it records when this process saw each revision, on a monotonic clock. An
/// election or a restart can therefore delay the expiry, but never cause an early one.
public final class ResultExpiry implements Job {
  /// How long results are kept. This outlasts the retries of a call with the default timeout. A
  /// later retry is refused, and its outcome stays unknown.
  public static final Duration RETENTION = Duration.ofMinutes(1);

  private record Observation(long revision, long nanos) {}

  private final LongSupplier nanoClock;

  /// The observations within the retention time, oldest first.
  private final Queue<Observation> recent = new ArrayDeque<>();

  /// The revision of the last observation that has left the queue.
  private long expiredBefore;

  public ResultExpiry(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  @Override
  public Stream<Step> plan(State state, long unixMillis) {
    long expiredRevision = observe(state.revision());
    return Job.proposeEach(() -> ExpireResults.next(state, expiredRevision));
  }

  /// Records the current revision, and returns the latest one that was observed at least
  /// [#RETENTION] ago, or 0 if there is none.
  private synchronized long observe(long revision) {
    long now = nanoClock.getAsLong();
    recent.add(new Observation(revision, now));
    while (now - recent.element().nanos() >= RETENTION.toNanos()) {
      expiredBefore = recent.remove().revision();
    }
    return expiredBefore;
  }
}
