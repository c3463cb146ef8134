// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.math.IntMath;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A thread pool that grows only under demand, and shrinks again. Thread-safe.
///
/// The JDK's pools either start a thread although others are idle, or refuse a task instead of
/// queueing it. This pool queues tasks while it is at its limit, or the process cannot start a
/// thread. A shortage of threads therefore never fails a submitter, which may be a timer or an
/// event loop.
///
/// A thread is a *worker* while it runs queued tasks. Once none is left, it *retires* and becomes
/// idle. The thread that became idle last is woken first, so the others time out. Workers are added
/// in three stages, so that short tasks share a few threads, and blocked ones cannot starve the
/// rest:
///
/// 1. A new task gets a worker at once, while the pool has fewer than it [wants][#wantedWorkers].
/// 2. Otherwise, a timer checks the queue every 5 ms. A task that is in the queue at two
///    consecutive checks is *overdue*, and gets a worker, until there are [#GROWTH] workers.
/// 3. If a task waits for a whole *round* of 20 checks, the workers are probably blocked. The pool
///    then adds up to [#GROWTH] more in each round, until it reaches its limit.
final class Pool implements Executor {
  /// How long an idle thread stays. The last one stays until the pool is closed.
  static final Duration KEEP_ALIVE = Duration.ofSeconds(20);

  /// How many workers the pool adds before it waits for evidence that they are blocked.
  static final int GROWTH = 64;

  private static final System.Logger LOG = System.getLogger(Pool.class.getName());

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  private static final int CHECKS_PER_ROUND = 20;

  private final Consumer<Runnable> starter;
  private final int parallelism;
  private final int limit;
  private final Duration keepAlive;

  /// Whether the last attempt to start a thread failed, so that a shortage is logged only once.
  private final AtomicBoolean isShortOfThreads = new AtomicBoolean();

  @GuardedBy("this")
  private final Queue<Runnable> queue = new ArrayDeque<>();

  @GuardedBy("this")
  private final Deque<PoolThread> idle = new ArrayDeque<>();

  /// Includes the workers that are about to be woken or started.
  @GuardedBy("this")
  private int workers;

  /// A new task gets a worker at once while there are fewer than this. It rises with the number of
  /// workers, and falls back toward the parallelism as they retire.
  @GuardedBy("this")
  private int wantedWorkers;

  /// How many of the queued tasks were already there at the last check.
  @GuardedBy("this")
  private int queuedSinceLastCheck;

  /// How many of the queued tasks were already there at the end of the last round.
  @GuardedBy("this")
  private int queuedSinceLastRound;

  @GuardedBy("this")
  private int checksInRound;

  @GuardedBy("this")
  private boolean isCheckScheduled;

  @GuardedBy("this")
  private boolean refusesTasks;

  private volatile boolean keepsIdleThreads = true;
  private volatile boolean interruptsTasks;

  /// @param starter runs a task on a new thread, or throws [OutOfMemoryError]
  /// @param parallelism how many tasks start at once. Further ones get a worker once they are
  ///   overdue
  /// @param limit the most tasks that run at a time
  Pool(Consumer<Runnable> starter, int parallelism, int limit, Duration keepAlive) {
    this.starter = starter;
    this.parallelism = parallelism;
    this.limit = limit;
    this.keepAlive = keepAlive;
    this.wantedWorkers = parallelism;
  }

  /// Starts the first thread of a new pool.
  ///
  /// @throws OutOfMemoryError if that fails. The pool must then not be used
  void prestart() {
    synchronized (this) {
      workers++;
    }
    startThread();
  }

  // Adding workers.

  @Override
  public void execute(Runnable task) {
    startWorkers(enqueue(task));
  }

  /// Returns the number of workers to start.
  private synchronized int enqueue(Runnable task) {
    if (refusesTasks) {
      throw new RejectedExecutionException("The owner of this thread pool is closed.");
    }
    int reserved = reserveWorkers(/* needed= */ 1, wantedWorkers);
    if (reserved == 0) {
      scheduleCheck();
    }
    queue.add(task);
    return reserved;
  }

  /// A pool at its limit needs no check, because a worker retires only once the queue is empty.
  @GuardedBy("this")
  private void scheduleCheck() {
    if (!isCheckScheduled && workers < limit) {
      Timers.schedule(() -> startWorkers(check()), CHECK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
      isCheckScheduled = true;
    }
  }

  /// Returns the number of workers to start for the overdue tasks.
  private synchronized int check() {
    isCheckScheduled = false;
    if (queue.isEmpty()) {
      return 0;
    }
    scheduleCheck();
    int overdue = queuedSinceLastCheck;
    queuedSinceLastCheck = queue.size();
    boolean areWorkersBlocked = false;
    if (++checksInRound == CHECKS_PER_ROUND) {
      areWorkersBlocked = queuedSinceLastRound > 0;
      queuedSinceLastRound = queue.size();
      checksInRound = 0;
    }
    int ceiling = areWorkersBlocked ? workers + GROWTH : GROWTH;
    return reserveWorkers(overdue, Math.min(ceiling, limit));
  }

  /// Counts up to `needed` more workers, as long as their total stays within `ceiling`. Returns how
  /// many it added, which the caller must [start][#startWorkers] outside the lock.
  @GuardedBy("this")
  private int reserveWorkers(int needed, int ceiling) {
    int reserved = Math.max(0, Math.min(needed, ceiling - workers));
    workers += reserved;
    wantedWorkers = Math.max(wantedWorkers, workers);
    return reserved;
  }

  /// Records that workers have retired. The remaining workers may all be blocked, so this leaves
  /// room for new tasks to get a worker at once.
  @GuardedBy("this")
  private void releaseWorkers(int count) {
    workers -= count;
    wantedWorkers = Math.min(wantedWorkers, IntMath.saturatedAdd(workers, parallelism));
  }

  /// Records that workers have died or failed to start. The next check replaces them.
  private synchronized void loseWorkers(int count) {
    releaseWorkers(count);
    scheduleCheck();
  }

  /// Provides a thread for each reserved worker, by waking an idle one or starting a new one.
  private void startWorkers(int count) {
    for (int left = count; left > 0; left--) {
      PoolThread sleeper = takeIdle();
      if (sleeper != null) {
        LockSupport.unpark(sleeper.thread);
      } else if (!tryStartThread()) {
        loseWorkers(left);
        reportShortage();
        return;
      }
    }
  }

  private synchronized @Nullable PoolThread takeIdle() {
    PoolThread sleeper = idle.poll();
    if (sleeper != null) {
      sleeper.isIdle = false;
    }
    return sleeper;
  }

  private boolean tryStartThread() {
    try {
      startThread();
      isShortOfThreads.set(false);
      return true;
    } catch (OutOfMemoryError noThread) {
      return false;
    }
  }

  private void startThread() {
    starter.accept(() -> work(new PoolThread(Thread.currentThread())));
  }

  private void reportShortage() {
    if (!isShortOfThreads.getAndSet(true)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Cannot start a thread, so tasks have to wait. Raise the limit on threads, such as ulimit -u or the container's limit on PIDs.");
    }
  }

  // A thread's own loop.

  private void work(PoolThread self) {
    do {
      for (Runnable task = takeOrRetire(self); task != null; task = takeOrRetire(self)) {
        run(task);
      }
    } while (awaitWakeUp(self));
  }

  private void run(Runnable task) {
    Thread.interrupted(); // Clear an interrupt that was meant for the previous task.
    if (interruptsTasks) {
      Thread.currentThread().interrupt();
    }
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      loseWorkers(1); // The exception ends this thread.
      throw e;
    }
  }

  /// Returns the oldest task. If there is none, it makes the thread idle and returns null.
  private synchronized @Nullable Runnable takeOrRetire(PoolThread self) {
    Runnable task = queue.poll();
    if (task == null) {
      releaseWorkers(1);
      self.isIdle = true;
      idle.push(self);
    } else {
      queuedSinceLastCheck = Math.max(0, queuedSinceLastCheck - 1);
      queuedSinceLastRound = Math.max(0, queuedSinceLastRound - 1);
    }
    return task;
  }

  /// Returns false if the thread must exit instead.
  private boolean awaitWakeUp(PoolThread self) {
    long start = System.nanoTime();
    while (self.isIdle) {
      long left = keepAlive.toNanos() - (System.nanoTime() - start);
      if ((left <= 0 || !keepsIdleThreads) && tryExit(self)) {
        return false;
      }
      Thread.interrupted(); // Clear the flag, or parking would return at once.
      LockSupport.parkNanos(this, left > 0 ? left : keepAlive.toNanos());
    }
    return true;
  }

  /// An open pool keeps its last thread, so that it works even if no other can be started.
  private synchronized boolean tryExit(PoolThread self) {
    boolean isLast = workers + idle.size() == 1;
    if (keepsIdleThreads && isLast) {
      return false;
    }
    return idle.removeLastOccurrence(self); // Fails if the thread has just been woken.
  }

  // Shutting down.

  /// Sets whether idle threads stay for later tasks, or exit at once.
  synchronized void keepIdleThreads(boolean keep) {
    keepsIdleThreads = keep;
    idle.forEach(sleeper -> LockSupport.unpark(sleeper.thread));
  }

  /// Refuses later tasks. The queued ones still run, so that nobody waits for them forever.
  synchronized void refuseTasks() {
    refusesTasks = true;
  }

  /// Makes each remaining task start with its interrupt flag set.
  void interruptLaterTasks() {
    interruptsTasks = true;
  }

  private static final class PoolThread {
    final Thread thread;
    volatile boolean isIdle;

    PoolThread(Thread thread) {
      this.thread = thread;
    }
  }
}
