// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's open watches. Thread-safe.
///
/// A partitioned member applies no changes, so its watches would silently fall behind. While any
/// watch is open, this class therefore probes whether the member can catch up. One probe serves all
/// watches. A failed probe makes them stale, and a successful one lets them read again.
///
/// A watch that fails is no longer open. Its failure is logged, and is listed among the `failures`
/// until the application closes that watch.
public final class Watches {
  /// The most open watches on a node. The process can afford a blocked thread for each.
  public static final int MAX_WATCHES = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  /// Long enough for an election, which should not make a watch stale.
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private final WatchReads reads;
  private final Scheduler scheduler;
  private final Executor threads;
  private final Consumer<Throwable> failureObserver;

  @GuardedBy("this")
  private final Set<RunningWatch<?>> open = new LinkedHashSet<>();

  /// What each stale watch waits for.
  @GuardedBy("this")
  private final Map<RunningWatch<?>, CompletableFuture<Void>> recoveries = new LinkedHashMap<>();

  /// The causes of the failed watches that the application has not closed yet.
  @GuardedBy("this")
  private final Multiset<String> failures = TreeMultiset.create();

  @GuardedBy("this")
  private boolean isProbing;

  @GuardedBy("this")
  private Optional<Fault> abortReason = Optional.empty();

  Watches(
      WatchReads reads,
      Scheduler scheduler,
      Executor threads,
      Consumer<Throwable> failureObserver) {
    this.reads = reads;
    this.scheduler = scheduler;
    this.threads = threads;
    this.failureObserver = failureObserver;
  }

  /// Starts a watch.
  ///
  /// @throws Fault if the node has stopped, or has too many watches
  <T> RunningWatch<T> open(Run.Function<T> function, WatchListener<T> listener) {
    RunningWatch<T> watch = new RunningWatch<>(function, listener, reads, this, threads);
    add(watch);
    watch.start();
    return watch;
  }

  private synchronized void add(RunningWatch<?> watch) {
    Fault.throwIfPresent(abortReason);
    if (open.size() >= MAX_WATCHES) {
      throw LogError.OVERLOADED.fault(
          "This node already has %s watches. Close those that are no longer needed, or watch a range instead of each of its rows.",
          MAX_WATCHES);
    }
    open.add(watch);
    if (!isProbing) {
      scheduleProbe();
    }
  }

  synchronized void remove(RunningWatch<?> watch) {
    open.remove(watch);
    recoveries.remove(watch);
  }

  /// Ends all watches, and refuses new ones.
  void abort(Fault reason) {
    synchronized (this) {
      abortReason = Optional.of(reason);
    }
    all().forEach(watch -> watch.end(reason));
  }

  // Probes.

  /// Completes after the next successful probe. If the watch has ended, the future is not kept and
  /// no probe completes it. It cannot hang, because an ended watch cancels whatever it waits for.
  synchronized CompletableFuture<Void> recoveryOf(RunningWatch<?> watch) {
    CompletableFuture<Void> recovery = new CompletableFuture<>();
    if (open.contains(watch)) {
      recoveries.put(watch, recovery);
    }
    return recovery;
  }

  private synchronized void scheduleProbe() {
    isProbing = !open.isEmpty();
    if (isProbing) {
      scheduler
          .after(PROBE_INTERVAL)
          .thenCompose(_ -> reads.probe(PROBE_TIMEOUT))
          .whenComplete((_, failure) -> afterProbe(failure));
    }
  }

  private void afterProbe(@Nullable Throwable failure) {
    if (failure == null) {
      takeRecoveries().forEach(recovery -> recovery.complete(null));
    } else {
      all().forEach(watch -> watch.markStale(Failures.causeOf(failure)));
    }
    scheduleProbe();
  }

  private synchronized List<CompletableFuture<Void>> takeRecoveries() {
    List<CompletableFuture<Void>> taken = List.copyOf(recoveries.values());
    recoveries.clear();
    return taken;
  }

  private synchronized List<RunningWatch<?>> all() {
    return List.copyOf(open);
  }

  // Failed watches.

  /// Logs the type and the stack trace of a failure, and tells the observer.
  void reportFailure(Throwable failure) {
    Throwable stackTraceOnly = new Throwable("The message is withheld.");
    stackTraceOnly.setStackTrace(failure.getStackTrace());
    LOG.warn(
        "A watch has ended with {}. Watch.failure and the listener's onFailure have the details.",
        nameOf(failure),
        stackTraceOnly);
    failureObserver.accept(failure);
  }

  /// Lists a watch's failure among the [#failures] until that watch is closed.
  synchronized void rememberFailure(Throwable failure, CompletableFuture<Void> closed) {
    String cause = nameOf(failure);
    failures.add(cause);
    closed.thenRun(() -> forgetFailure(cause));
  }

  private synchronized void forgetFailure(String cause) {
    failures.remove(cause);
  }

  synchronized List<String> failures() {
    return List.copyOf(failures.elementSet());
  }

  /// Names a failure by its type. The message is left out, because an application's exception may
  /// contain a secret.
  private static String nameOf(Throwable failure) {
    return failure instanceof Fault fault ? fault.sentinel().name() : failure.getClass().getName();
  }
}
