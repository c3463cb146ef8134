// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;

/**
 * Runs the steps of requests, any of which may wait for the store's disk (ADR 0096).
 *
 * <p>A few busy threads serve more requests than many that have to be woken for each step. The pool
 * is therefore small, and grows by one thread for each that is stuck in a step. A step that
 * computes is not stuck, or clients could take the CPU from the log with many threads. Thread-safe.
 */
final class Workers implements Executor, AutoCloseable {
  /** A step that takes longer counts as stuck, unless it is computing. */
  private static final Duration MAX_STEP = Duration.ofMillis(10);

  /** The CPU time between two checks that counts as computing. It is less than one time slice. */
  private static final Duration MIN_COMPUTATION = Duration.ofMillis(1);

  /** Limits the threads that a hung disk can tie up. */
  private static final int MAX_THREADS = 256;

  private final int size;
  private final ScheduledExecutorService timer;
  private final ToLongFunction<Thread> cpuClock;
  private final ThreadPoolExecutor pool;
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

  /**
   * @param size the number of threads that are not stuck
   * @param cpuClock returns the CPU time that a thread has used, in nanoseconds
   */
  Workers(int size, ScheduledExecutorService timer, ToLongFunction<Thread> cpuClock) {
    this.size = size;
    this.timer = timer;
    this.cpuClock = cpuClock;
    this.pool =
        new ThreadPoolExecutor(
            size, size, 0, NANOSECONDS, new LinkedBlockingQueue<>(), Worker::new) {
          @Override
          protected void beforeExecute(Thread thread, Runnable step) {
            ((Worker) thread).begin();
          }

          @Override
          protected void afterExecute(Runnable step, Throwable failure) {
            ((Worker) Thread.currentThread()).end();
          }
        };
  }

  @Override
  public void execute(Runnable step) {
    pool.execute(step);
    scheduleCheck();
  }

  /** Checks only while there is work, so that an idle node has no timer to wake it. */
  private void scheduleCheck() {
    if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
      var unused = timer.schedule(this::check, MAX_STEP.toNanos(), NANOSECONDS);
    }
  }

  private void check() {
    long now = System.nanoTime();
    int stuck = 0;
    for (Worker worker : workers) {
      if (!worker.hasComputed() && worker.isOverdueAt(now)) {
        stuck++;
      }
    }
    resize(Math.min(size + stuck, MAX_THREADS));
    if (!pool.getQueue().isEmpty()) {
      // The pool starts no thread for a step that was being queued while it grew.
      pool.prestartCoreThread();
    }
    isCheckScheduled.set(false);
    if (stuck > 0 || !pool.getQueue().isEmpty()) {
      scheduleCheck();
    }
  }

  /** The pool rejects a core size above its maximum, even between two calls. */
  private synchronized void resize(int threads) {
    if (threads > pool.getCorePoolSize()) {
      pool.setMaximumPoolSize(threads);
      pool.setCorePoolSize(threads);
    } else if (threads < pool.getCorePoolSize()) {
      pool.setCorePoolSize(threads);
      pool.setMaximumPoolSize(threads);
    }
  }

  /** Drops the steps that have not started. */
  @Override
  public void close() {
    pool.getQueue().clear();
    pool.shutdown();
  }

  private final class Worker extends Thread {
    private volatile boolean isInStep;
    private volatile long beganNanos;

    /** Only checks use this, and they run one after another. */
    private long cpuNanos;

    Worker(Runnable task) {
      super(task, "pawl-request");
    }

    @Override
    public void run() {
      workers.add(this);
      try {
        super.run();
      } finally {
        workers.remove(this);
      }
    }

    void begin() {
      beganNanos = System.nanoTime();
      isInStep = true;
    }

    void end() {
      isInStep = false;
    }

    /** Returns whether this thread has been computing since the last call. */
    boolean hasComputed() {
      long before = cpuNanos;
      cpuNanos = cpuClock.applyAsLong(this);
      return cpuNanos - before >= MIN_COMPUTATION.toNanos();
    }

    boolean isOverdueAt(long nowNanos) {
      return isInStep && nowNanos - beganNanos >= MAX_STEP.toNanos();
    }
  }
}
