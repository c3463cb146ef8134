// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Drops the results that no retry needs any longer. It tells their age from the revisions that this
 * process has seen and a monotonic clock, so an election or a restart only delays it.
 */
public final class ResultExpiry implements Job {
  /**
   * By default, a client retries for ten seconds, with a revision that is up to five seconds old.
   */
  public static final Duration RETENTION = Duration.ofMinutes(1);

  private record Observation(long revision, long nanos) {}

  private final LongSupplier nanos;

  /** The observations within the retention time, oldest first. */
  private final Queue<Observation> recent = new ArrayDeque<>();

  private long expiredBefore;

  public ResultExpiry(LongSupplier nanos) {
    this.nanos = nanos;
  }

  @Override
  public boolean pauses() {
    return false;
  }

  @Override
  public Stream<Step> plan(State state, long now) {
    long before = observe(state.revision());
    return Job.proposeEach(() -> ExpireResults.next(state, before));
  }

  /** Records the current revision, and returns one that was reached before the retention time. */
  private synchronized long observe(long revision) {
    long now = nanos.getAsLong();
    recent.add(new Observation(revision, now));
    while (now - recent.element().nanos() >= RETENTION.toNanos()) {
      expiredBefore = recent.remove().revision();
    }
    return expiredBefore;
  }
}
