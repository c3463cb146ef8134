// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.common.collect.Comparators;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether and when a {@link Call} is retried. It is a pure function of the call's failures
 * and of the time, which the caller supplies as nanoseconds of a monotonic clock.
 *
 * @param backoff the longest delay before the next retry
 */
record Retries(Policy policy, long startNanos, Duration backoff, Optional<Fault> lastFailure) {
  private static final Duration FIRST_BACKOFF = Duration.ofMillis(2);
  private static final Duration MAX_BACKOFF = Duration.ofMillis(200);

  /**
   * When a call is retried, and when it is given up.
   *
   * @param transients the refusals after which it is retried, besides those that are always
   *     transient
   * @param timeout the time after which it is no longer retried
   * @param grace how much longer its last attempt may take
   * @param timeoutError the error with which the call fails once both the timeout and the grace
   *     period have passed
   */
  record Policy(Set<Sentinel> transients, Duration timeout, Duration grace, Sentinel timeoutError) {

    boolean isTransient(Throwable failure) {
      return failure instanceof Fault fault
          && (fault.sentinel().kind().retry().isAutomatic()
              || transients.contains(fault.sentinel()));
    }
  }

  /** What follows a failed attempt. */
  sealed interface Decision {}

  /** Make another attempt, after a random delay of less than {@code maxDelay}. */
  record Retry(Duration maxDelay, Retries next) implements Decision {}

  record GiveUp(Throwable cause) implements Decision {}

  static Retries startingAt(long now, Policy policy) {
    return new Retries(policy, now, FIRST_BACKOFF, Optional.empty());
  }

  Decision afterFailure(Throwable failure, long now) {
    if (!policy.isTransient(failure)) {
      return new GiveUp(failure);
    }
    Duration doubled = Comparators.min(backoff.multipliedBy(2), MAX_BACKOFF);
    Retries next = new Retries(policy, startNanos, doubled, Optional.of((Fault) failure));
    if (elapsed(now).compareTo(policy.timeout()) < 0) {
      return new Retry(backoff, next);
    }
    // Without a grace period, the deadline has passed, and the call reports that instead.
    return new GiveUp(policy.grace().isZero() ? next.timeout(now, "") : failure);
  }

  /** Restarts the timeout, because what the call waits for has made progress. */
  Retries extendedAt(long now) {
    return new Retries(policy, now, backoff, lastFailure);
  }

  /** The time until the call fails even during an attempt, or empty if that time has come. */
  Optional<Duration> timeLeft(long now) {
    return Optional.of(policy.timeout().plus(policy.grace()).minus(elapsed(now)))
        .filter(left -> left.compareTo(Duration.ZERO) > 0);
  }

  /**
   * The error of a call that has no time left.
   *
   * @param awaited what the current attempt is waiting for, as a sentence
   */
  Fault timeout(long now, String awaited) {
    String detail = "Gave up after %s ms. %s".formatted(elapsed(now).toMillis(), awaited).strip();
    Sentinel error = policy.timeoutError();
    return lastFailure
        .map(
            last ->
                error.fault(
                    last, "%s The last failure was %s: %s", detail, last.sentinel(), last.detail()))
        .orElseGet(() -> error.fault(detail));
  }

  private Duration elapsed(long now) {
    return Duration.ofNanos(now - startNanos);
  }
}
