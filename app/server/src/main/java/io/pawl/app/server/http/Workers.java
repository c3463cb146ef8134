// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the steps of requests, any of which may wait for the store's disk (ADR 0096).
 *
 * <p>A few busy threads serve more requests than many that have to be woken for each step. The pool
 * is therefore small, and grows by one thread for each that is stuck in a step. Thread-safe.
 */
final class Workers implements Executor, AutoCloseable {
  /** A step that takes longer counts as stuck. */
  private static final Duration MAX_STEP = Duration.ofMillis(10);

  /** Limits the threads that a hung disk can tie up. */
  private static final int MAX_THREADS = 256;

  private final int size;
  private final ScheduledExecutorService timer;
  private final ThreadPoolExecutor pool;
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

  /**
   * @param size the number of threads that are not stuck
   */
  Workers(int size, ScheduledExecutorService timer) {
    this.size = size;
    this.timer = timer;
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
    int stuck = (int) workers.stream().filter(worker -> worker.isStuckAt(now)).count();
    resize(Math.min(size + stuck, MAX_THREADS));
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

    boolean isStuckAt(long nowNanos) {
      return isInStep && nowNanos - beganNanos >= MAX_STEP.toNanos();
    }
  }
}
