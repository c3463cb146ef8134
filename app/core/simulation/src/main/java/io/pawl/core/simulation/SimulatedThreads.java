// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The threads of one run. Only the thread that has the *turn* runs, so a seed still determines the
/// whole run.
///
/// A thread that waits in virtual time passes its turn to another, which continues with the next
/// task. It gets the turn back as soon as its condition holds. Any number of blocking calls can
/// therefore overlap, and can end in any order.
///
/// The test's own thread takes no turn. It acts as a watchdog, and fails the run if the thread with
/// the turn blocks in real time, because no other thread could then continue.
///
/// Runs share no threads. A run would otherwise inherit a thread-local cipher, which refuses to
/// encrypt twice in a row with the same key and nonce.
final class SimulatedThreads {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /// How long one task may wait in real time, during which nothing else can happen.
  private static final Duration MAX_REAL_WAIT = Duration.ofSeconds(5);

  private final VirtualTime time = new VirtualTime(this::suspendUntil);
  private final Runnable prepareThread;
  private final ThreadOwner owner = new ThreadOwner();
  private final Map<Worker, Thread> threads = new ConcurrentHashMap<>();

  /// Completes once the run has ended, with its failure if it has one.
  private final CompletableFuture<Optional<Throwable>> end = new CompletableFuture<>();

  /// Shows the watchdog that the run is making progress.
  private final AtomicLong tasksStarted = new AtomicLong();

  /// The worker that has the turn.
  private volatile @Nullable Worker current;

  // Only the thread that has the turn uses these.
  private final Deque<Worker> idle = new ArrayDeque<>();
  private final Deque<Suspended> suspended = new ArrayDeque<>();

  private record Suspended(Worker worker, BooleanSupplier mayResume) {}

  /// Unwinds a thread's stack. It is an error, so that an application does not retry after it.
  private static final class RunEnded extends Error {
    private static final long serialVersionUID = 1L;

    RunEnded() {
      super("The simulated run has ended.");
    }
  }

  /// @param prepareThread runs first on each new thread
  SimulatedThreads(Runnable prepareThread) {
    this.prepareThread = prepareThread;
  }

  VirtualTime time() {
    return time;
  }

  /// Performs a run, ends its threads, and returns what it has thrown. Call this only once.
  Optional<Throwable> performRun(Runnable run) {
    try (owner) {
      idleWorker()
          .begin(() -> {
            run.run();
            end.complete(Optional.empty());
          });
      Optional<Throwable> failure = awaitEnd();
      threads.forEach(this::unwind);
      return failure;
    }
  }

  /// Runs a task on another thread, and returns once that task has ended or is waiting.
  void fork(Runnable task) {
    Worker self = requireTurn();
    suspended.addFirst(new Suspended(self, () -> true));
    idleWorker().begin(task);
    self.awaitTurn();
  }

  boolean hasEnded() {
    return end.isDone();
  }

  /// Fails the run unless the caller is on the simulation's running thread.
  void requireOwnThread() {
    if (!hasEnded() && !Thread.currentThread().equals(threads.get(requireNonNull(current)))) {
      throw abort(
          "The application has called Pawl or ended an action from its own thread, which no seed can replay. Give it a direct executor in this test, and trigger its periodic work with actions.");
    }
  }

  /// Fails the run at once, and returns an error with which the caller can unwind its thread.
  Error abort(String reason) {
    fail(new AssertionError(reason));
    return new RunEnded();
  }

  private Worker requireTurn() {
    requireOwnThread();
    if (hasEnded()) {
      throw new RunEnded();
    }
    return requireNonNull(current);
  }

  /// Passes the turn to another worker, and gets it back once the condition holds.
  private void suspendUntil(BooleanSupplier condition) {
    Worker self = requireTurn();
    if (!condition.getAsBoolean()) {
      Worker next = takeResumable().orElseGet(this::idleWorker);
      suspended.addLast(new Suspended(self, condition));
      next.resume();
      self.awaitTurn();
    }
  }

  private Optional<Worker> takeResumable() {
    for (Iterator<Suspended> all = suspended.iterator(); all.hasNext(); ) {
      Suspended next = all.next();
      if (next.mayResume().getAsBoolean()) {
        all.remove();
        return Optional.of(next.worker());
      }
    }
    return Optional.empty();
  }

  private Worker idleWorker() {
    if (!idle.isEmpty()) {
      return idle.pop();
    }
    Worker worker = new Worker();
    threads.put(worker, owner.start(ThreadRole.SIMULATION, worker::work));
    return worker;
  }

  /// One thread. While it has the turn, it runs the task that was forked onto it, or else hands the
  /// turn to a suspended worker that may resume, or else runs the next task in virtual time.
  private final class Worker {
    private final Semaphore turn = new Semaphore(0);
    private @Nullable Runnable forked;

    void begin(Runnable task) {
      forked = task;
      resume();
    }

    void resume() {
      current = this;
      turn.release();
    }

    void awaitTurn() {
      turn.acquireUninterruptibly();
      if (hasEnded()) {
        throw new RunEnded();
      }
    }

    void work() {
      try {
        prepareThread.run();
        awaitTurn();
        while (!hasEnded()) {
          tasksStarted.incrementAndGet();
          step();
          Thread.interrupted(); // An application's interrupt must not reach an unrelated task.
        }
      } catch (Throwable thrown) {
        fail(thrown);
      }
    }

    private void step() {
      Runnable task = forked;
      if (task != null) {
        forked = null;
        task.run();
      } else {
        takeResumable().ifPresentOrElse(this::yieldTo, time::runNext);
      }
    }

    private void yieldTo(Worker next) {
      idle.push(this);
      next.resume();
      awaitTurn();
    }
  }

  /// Has no effect if the run has already ended.
  private void fail(Throwable thrown) {
    end.complete(Optional.of(Failures.causeOf(thrown)));
  }

  /// Waits for the end of the run, and abandons a worker that is blocked in one task for too long.
  /// It adds up polls instead of reading a clock, so that a pause of the whole JVM does not count.
  private Optional<Throwable> awaitEnd() {
    CountDownLatch ended = new CountDownLatch(1);
    end.thenRun(ended::countDown);
    long tasksSeen = 0;
    Duration waited = Duration.ZERO;
    while (!Uninterruptibles.awaitUninterruptibly(ended, POLL_INTERVAL)) {
      Worker worker = requireNonNull(current);
      Thread thread = requireNonNull(threads.get(worker));
      if (tasksSeen != tasksStarted.get()) {
        tasksSeen = tasksStarted.get();
        waited = Duration.ZERO;
      } else if (thread.getState() != Thread.State.RUNNABLE) {
        waited = waited.plus(POLL_INTERVAL);
      }
      if (waited.compareTo(MAX_REAL_WAIT) > 0) {
        abandon(worker, thread);
      }
    }
    return end.join();
  }

  private void abandon(Worker worker, Thread stuck) {
    AssertionError deadlock =
        new AssertionError(
            "The test is waiting for a future, a lock or a real timer, which stops the whole cluster. Use cluster.await or a blocking call to wait, and hold no lock during a blocking call. Instead of waiting for a watch's first result, make a blocking read.");
    deadlock.setStackTrace(stuck.getStackTrace());
    fail(deadlock);
    threads.remove(worker);
    stuck.interrupt();
  }

  /// Wakes a worker after the end of the run, so that it throws [RunEnded]. Only one unwinds at a
  /// time, because it may run the application's `finally` blocks.
  private void unwind(Worker worker, Thread thread) {
    worker.turn.release();
    Uninterruptibles.joinUninterruptibly(thread, MAX_REAL_WAIT);
  }
}
