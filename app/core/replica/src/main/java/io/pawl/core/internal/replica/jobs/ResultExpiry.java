// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Drops the results that no retry needs any longer. To determine their age, it records when this
/// process saw each revision, on a monotonic clock. An election or a restart can therefore delay
/// the expiry, but never cause an early one.
public final class ResultExpiry implements Job {
  /// How long results are kept. This outlasts the retries of a call with the default timeout. A
  /// later retry is refused, and its outcome stays unknown.
  public static final Duration RETENTION = Duration.ofMinutes(1);

  private record Observation(long revision, long nanos) {}

  private final LongSupplier nanos;

  /// The observations within the retention time, oldest first.
  private final Queue<Observation> recent = new ArrayDeque<>();

  private long expiredBefore;

  public ResultExpiry(LongSupplier nanos) {
    this.nanos = nanos;
  }

  @Override
  public Stream<Step> plan(State state, long now) {
    long before = observe(state.revision());
    return Job.proposeEach(() -> ExpireResults.next(state, before));
  }

  /// Records the current revision, and returns the latest one that was observed at least
  /// [#RETENTION] ago, or 0 if there is none.
  private synchronized long observe(long revision) {
    long now = nanos.getAsLong();
    recent.add(new Observation(revision, now));
    while (now - recent.element().nanos() >= RETENTION.toNanos()) {
      expiredBefore = recent.remove().revision();
    }
    return expiredBefore;
  }
}
