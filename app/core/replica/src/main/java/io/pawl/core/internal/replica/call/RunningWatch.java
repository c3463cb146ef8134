// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// One watch. It is a loop: read, tell the listener, wait for a change, and read again. Each step
/// starts only when the previous one has ended, so results arrive in order, and a slow listener
/// skips states instead of queueing them. Thread-safe.
///
/// Every read is an ordinary call with a read barrier. The watch therefore needs no code of its own
/// for elections, repairs and snapshots, and never goes back to an earlier state.
public final class RunningWatch<T> {
  private final Run.Function<T> function;
  private final WatchListener<T> listener;
  private final WatchReads reads;
  private final Watches watches;
  private final Executor threads;

  /// Completes once the watch has ended, with the reason unless it was closed.
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();

  /// Completes once the application has closed the watch, even after a failure.
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /// What the loop is waiting for. Failing this future ends the wait.
  private volatile CompletableFuture<?> awaited = completedFuture(null);

  /// Completes once the result of the latest read is outdated.
  private volatile CompletableFuture<Void> resultOutdated = completedFuture(null);

  /// Completes once the latest run of the function has returned, even if its call has ended.
  private volatile CompletableFuture<Void> functionReturned = completedFuture(null);

  /// Whether the listener has been told that its last result may be outdated.
  private volatile boolean isStale;

  /// A step of the loop. Unless it throws, it ends by passing the next step to [#continueAfter].
  private interface Step<R> {
    void run(R value) throws Throwable;
  }

  RunningWatch(
      Run.Function<T> function,
      WatchListener<T> listener,
      WatchReads reads,
      Watches watches,
      Executor threads) {
    this.function = ApplicationException.wrapping(function);
    this.listener = listener;
    this.reads = reads;
    this.watches = watches;
    this.threads = threads;
  }

  void start() {
    ended.thenRun(this::cleanUp);
    continueAfter(completedFuture(true), threads, _ -> read());
  }

  /// Runs the function, tells the listener, and waits for a change. The listener runs straight
  /// after the function, on the same thread. If one change wakes thousands of watches, their
  /// results would otherwise all be in memory at once.
  private void read() {
    CompletableFuture<Void> change = new CompletableFuture<>();
    resultOutdated = change;
    FollowUps sameThread = new FollowUps(threads);
    continueAfter(
        reads.read(run -> evaluate(run, change), sameThread::execute),
        sameThread::follow,
        result -> {
          isStale = false;
          listener.onResult(result);
          continueAfter(change, threads, _ -> read());
        });
  }

  private T evaluate(Run run, CompletableFuture<Void> change) throws Exception {
    CompletableFuture<Void> returned = new CompletableFuture<>();
    functionReturned = returned;
    try {
      T result = function.apply(run);
      run.fireOnChange(change);
      return result;
    } finally {
      returned.complete(null);
    }
  }

  /// The step that follows a failed wait. If the failure is transient, it tells the listener that
  /// the watch is stale, and reads again once the member has recovered. Otherwise, it throws, which
  /// ends the watch.
  private void afterFailure(Throwable failure) throws Throwable {
    resultOutdated.cancel(false);
    if (!(failure instanceof Fault fault && isTransient(fault))) {
      throw ApplicationException.unwrap(failure);
    }
    if (!isStale) {
      isStale = true;
      listener.onStale(fault);
    }
    // The function may have outlived its call. Wait for it too, so that it is never stuck on
    // several threads.
    continueAfter(
        functionReturned.copy(),
        threads,
        _ -> continueAfter(watches.recoveryOf(this), threads, _ -> read()));
  }

  private static boolean isTransient(Fault fault) {
    return fault.sentinel().kind().retry() != Kind.Retry.NEVER
        || fault.sentinel() == CoreError.READ_EXPIRED;
  }

  /// Continues the loop once a future has completed.
  private <R> void continueAfter(CompletableFuture<R> future, Executor executor, Step<R> next) {
    awaited = future;
    if (ended.isDone()) {
      cleanUp(); // The cleanup at the end of the watch may have missed this future.
    }
    future.whenComplete((value, failure) -> {
      if (failure == null) {
        executor.execute(() -> runStep(next, value));
      } else {
        threads.execute(() -> runStep(this::afterFailure, Failures.causeOf(failure)));
      }
    });
  }

  /// Runs a step, unless the watch has ended. If the watch has failed, here or elsewhere, this is
  /// the last step of the loop, and tells the listener.
  private <R> void runStep(Step<R> step, R value) {
    try {
      if (!ended.isDone()) {
        step.run(value);
        return;
      }
    } catch (Throwable thrown) {
      if (end(thrown)) {
        watches.rememberFailure(thrown, closed);
        watches.reportFailure(thrown);
      }
    }
    failure().ifPresent(this::tellListener);
  }

  private void tellListener(Throwable failure) {
    try {
      listener.onFailure(failure);
    } catch (Throwable thrown) {
      watches.reportFailure(thrown);
    }
  }

  /// Fails the current wait, which leads to [#afterFailure]. Has no effect while the watch is
  /// calling its listener.
  void markStale(Throwable reason) {
    awaited.completeExceptionally(reason);
  }

  /// Returns false if the watch had already ended.
  @CanIgnoreReturnValue
  boolean end(Throwable failure) {
    return ended.complete(Optional.of(failure));
  }

  public void close() {
    ended.complete(Optional.empty());
    closed.complete(null);
  }

  private void cleanUp() {
    watches.remove(this);
    awaited.cancel(false);
    resultOutdated.cancel(false);
  }

  /// Why the watch has ended. Empty while it is open, and if it was closed.
  public Optional<Throwable> failure() {
    return ended.getNow(Optional.empty());
  }
}
