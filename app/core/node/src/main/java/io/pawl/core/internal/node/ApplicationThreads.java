// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs an application's functions or callbacks, which may block. The pool grows when all of its
 * threads are stuck, so that they cannot starve other calls, while a burst of short tasks merely
 * queues up.
 */
final class ApplicationThreads implements Executor, AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** The usual size of the pool, and the step by which it grows. */
  private static final int THREADS = 64;

  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  private final ThreadPoolExecutor pool;
  private final ScheduledThreadPoolExecutor timer;
  private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

  @SuppressWarnings("ErroneousThreadPoolConstructorChecker") // This class raises the core size.
  ApplicationThreads(String name) {
    ThreadFactory threads =
        new ThreadFactoryBuilder().setNameFormat(name + "-%d").setDaemon(true).build();
    pool =
        new ThreadPoolExecutor(
            THREADS, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    timer = new ScheduledThreadPoolExecutor(1, threads);
    endIdleThreadsAfter(KEEP_ALIVE);
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(task);
    watchQueue();
  }

  private void watchQueue() {
    Runnable first = pool.getQueue().peek();
    if (first != null && !isCheckScheduled.getAndSet(true)) {
      var unused =
          timer.schedule(
              () -> growIfStillWaiting(first), CHECK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void growIfStillWaiting(Runnable task) {
    isCheckScheduled.set(false);
    Runnable first = pool.getQueue().peek();
    if (first == null) {
      pool.setCorePoolSize(THREADS);
    } else if (first.equals(task)) {
      pool.setCorePoolSize(pool.getPoolSize() + THREADS);
    }
    watchQueue();
  }

  private void endIdleThreadsAfter(Duration idle) {
    for (ThreadPoolExecutor executor : List.of(pool, timer)) {
      executor.setKeepAliveTime(idle.toNanos(), TimeUnit.NANOSECONDS);
      executor.allowCoreThreadTimeOut(true);
    }
  }

  /**
   * Ends the idle threads. Queued and later tasks still run, because they tell callers that their
   * calls have failed.
   */
  @Override
  public void close() {
    endIdleThreadsAfter(Duration.ofMillis(10));
  }
}
