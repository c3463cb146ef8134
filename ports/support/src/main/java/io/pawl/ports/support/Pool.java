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
/// A *worker* is a thread that runs queued tasks until none is left, and then becomes idle. The
/// thread that became idle last is woken first, so the others time out. Tasks stay queued while the
/// pool is at its limit, or the process cannot start a thread. A shortage of threads therefore
/// never fails a submitter, which may be a timer or an event loop.
///
/// The JDK's pools cannot do this. They either start a thread although others are idle, or refuse a
/// task instead of queueing it.
final class Pool implements Executor {
  /// How long an idle thread stays. The last one stays until the pool is closed.
  static final Duration KEEP_ALIVE = Duration.ofSeconds(20);

  /// The limit on workers for overdue tasks, while the queue moves quickly. A slow queue gets up to
  /// this many additional workers at a time.
  static final int GROWTH = 64;

  private static final System.Logger LOG = System.getLogger(Pool.class.getName());

  /// A task is overdue if two consecutive checks find it in the queue.
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  /// The queue is slow if one task stays in it for a whole round of this many checks.
  private static final int CHECKS_PER_ROUND = 20;

  private final Consumer<Runnable> starter;
  private final int parallelism;
  private final int limit;
  private final Duration keepAlive;
  private final AtomicBoolean isShortOfThreads = new AtomicBoolean();

  @GuardedBy("this")
  private final Queue<Runnable> queue = new ArrayDeque<>();

  @GuardedBy("this")
  private final Deque<Worker> idle = new ArrayDeque<>();

  @GuardedBy("this")
  private int workers;

  /// A new task gets a worker at once while there are fewer than this.
  @GuardedBy("this")
  private int wantedWorkers;

  /// The tasks that have been queued since before the last check.
  @GuardedBy("this")
  private int olderTasks;

  /// The tasks that have been queued since before the current round of checks.
  @GuardedBy("this")
  private int oldestTasks;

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

  @Override
  public void execute(Runnable task) {
    startWorkers(enqueue(task));
  }

  /// Returns the number of workers to start.
  private synchronized int enqueue(Runnable task) {
    if (refusesTasks) {
      throw new RejectedExecutionException("The owner of this thread pool is closed.");
    }
    int reserved = reserveWorkers(1, wantedWorkers);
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
    int overdue = olderTasks;
    olderTasks = queue.size();
    boolean isSlow = false;
    if (++checksInRound == CHECKS_PER_ROUND) {
      isSlow = oldestTasks > 0;
      oldestTasks = queue.size();
      checksInRound = 0;
    }
    return reserveWorkers(overdue, Math.min(isSlow ? workers + GROWTH : GROWTH, limit));
  }

  /// Reserves up to `needed` new workers within a ceiling, and returns how many to start.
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

  private void startWorkers(int count) {
    for (int left = count; left > 0; left--) {
      Worker rested = takeIdle();
      if (rested != null) {
        LockSupport.unpark(rested.thread);
      } else if (!tryStartThread()) {
        loseWorkers(left);
        reportShortage();
        return;
      }
    }
  }

  private synchronized @Nullable Worker takeIdle() {
    Worker rested = idle.poll();
    if (rested != null) {
      rested.isIdle = false;
    }
    return rested;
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
    starter.accept(() -> work(new Worker(Thread.currentThread())));
  }

  private void reportShortage() {
    if (!isShortOfThreads.getAndSet(true)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Cannot start a thread, so tasks have to wait. Raise the limit on threads, such as ulimit -u or the container's limit on PIDs.");
    }
  }

  private void work(Worker self) {
    do {
      for (Runnable task = takeOrRetire(self); task != null; task = takeOrRetire(self)) {
        run(task);
      }
    } while (awaitWakeUp(self));
  }

  private void run(Runnable task) {
    Thread.interrupted(); // An interrupt was meant for the previous task.
    if (interruptsTasks) {
      Thread.currentThread().interrupt();
    }
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      loseWorkers(1);
      throw e;
    }
  }

  private synchronized @Nullable Runnable takeOrRetire(Worker self) {
    Runnable task = queue.poll();
    if (task == null) {
      releaseWorkers(1);
      self.isIdle = true;
      idle.push(self);
    } else {
      olderTasks = Math.max(0, olderTasks - 1);
      oldestTasks = Math.max(0, oldestTasks - 1);
    }
    return task;
  }

  /// Returns false if the thread must exit instead.
  private boolean awaitWakeUp(Worker self) {
    long start = System.nanoTime();
    while (self.isIdle) {
      long left = keepAlive.toNanos() - (System.nanoTime() - start);
      if ((left <= 0 || !keepsIdleThreads) && tryExit(self)) {
        return false;
      }
      Thread.interrupted(); // Parking would return at once.
      LockSupport.parkNanos(this, left > 0 ? left : keepAlive.toNanos());
    }
    return true;
  }

  /// An open pool keeps its last thread, so that it works even if no other can be started.
  private synchronized boolean tryExit(Worker self) {
    boolean isLast = workers + idle.size() == 1;
    return !(keepsIdleThreads && isLast) && idle.removeLastOccurrence(self);
  }

  /// Sets whether idle threads stay for later tasks, or exit at once.
  synchronized void keepIdleThreads(boolean keep) {
    keepsIdleThreads = keep;
    idle.forEach(worker -> LockSupport.unpark(worker.thread));
  }

  /// Refuses later tasks. The queued ones still run, so that nobody waits for them forever.
  synchronized void refuseTasks() {
    refusesTasks = true;
  }

  /// Makes each remaining task start with its interrupt flag set.
  void interruptLaterTasks() {
    interruptsTasks = true;
  }

  private static final class Worker {
    final Thread thread;
    volatile boolean isIdle;

    Worker(Thread thread) {
      this.thread = thread;
    }
  }
}
