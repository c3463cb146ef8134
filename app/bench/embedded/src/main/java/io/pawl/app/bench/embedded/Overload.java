// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.RateLimiter;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One measurement of how many calls commit while more are offered than their row can take.
final class Overload {
  /// Commits count only after this time, by which the backlog has built up.
  private static final Duration RAMP_UP = Duration.ofSeconds(5);

  /// Shorter than the ramp-up, so that calls time out throughout the measurement.
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private final Function<Duration, CompletableFuture<?>> call;
  private final Duration end;
  private final Stopwatch clock = Stopwatch.createStarted();
  private final AtomicLong commits = new AtomicLong();
  private final Queue<CompletableFuture<?>> started = new ConcurrentLinkedQueue<>();

  /// Completes with the number of commits, or with the first failure that overload cannot cause.
  private final CompletableFuture<Long> result = new CompletableFuture<>();

  /// @param call starts a call with the given timeout
  Overload(Function<Duration, CompletableFuture<?>> call, Duration measured) {
    this.call = call;
    this.end = RAMP_UP.plus(measured);
  }

  /// Starts calls at a steady rate, without waiting for earlier ones.
  long commitsAtRate(double callsPerSecond) {
    RateLimiter pace = RateLimiter.create(callsPerSecond);
    while (!hasPassed(end)) {
      pace.acquire();
      start(SHORT_TIMEOUT);
    }
    return finish();
  }

  /// Each caller starts its next call when its previous one ends.
  long commitsOfCallers(int callers) throws InterruptedException {
    for (int i = 0; i < callers; i++) {
      callRepeatedly();
    }
    Thread.sleep(Math.max(0, end.minus(clock.elapsed()).toMillis()));
    return finish();
  }

  private void callRepeatedly() {
    if (!result.isDone()) {
      start(DEFAULT_TIMEOUT).thenRun(this::callRepeatedly);
    }
  }

  private CompletableFuture<Void> start(Duration timeout) {
    CompletableFuture<?> future = call.apply(timeout);
    started.add(future);
    return future
        .thenRun(this::countCommit)
        .exceptionally(thrown -> {
          if (!isDueToOverload(thrown.getCause())) {
            result.completeExceptionally(thrown);
          }
          return null;
        });
  }

  private void countCommit() {
    if (hasPassed(RAMP_UP) && !hasPassed(end)) {
      commits.incrementAndGet();
    }
  }

  private static boolean isDueToOverload(@Nullable Throwable failure) {
    return failure instanceof Fault fault
        && fault
            .sentinel()
            .isAnyOf(
                CoreError.TRANSACTION_TIMED_OUT, CoreError.OUTCOME_UNKNOWN, LogError.OVERLOADED);
  }

  /// Cancels the backlog, so that the next measurement need not wait for it.
  private long finish() {
    result.complete(commits.get());
    started.forEach(future -> future.cancel(false));
    return result.join();
  }

  private boolean hasPassed(Duration time) {
    return clock.elapsed().compareTo(time) >= 0;
  }
}
