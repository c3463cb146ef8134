// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application's functions and callbacks, which may block. The pool grows when all of its
 * threads are stuck, so that they cannot starve other calls, while a burst of short tasks merely
 * queues up.
 */
final class ApplicationThreads implements Executor, AutoCloseable {
  static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** The usual size of the pool, and the step by which it grows. */
  private static final int THREADS = 64;

  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          THREADS,
          Integer.MAX_VALUE,
          KEEP_ALIVE.toSeconds(),
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new ThreadFactoryBuilder().setNameFormat("pawl-application-%d").setDaemon(true).build(),
          // A call on a closed node must still fail its future.
          (task, closed) -> task.run());

  /** The task that was first in the queue at the last check. */
  private @Nullable Runnable lastWaiting;

  ApplicationThreads() {
    pool.allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** Adds threads if the queue has not moved since the last call. Call this periodically. */
  synchronized void growIfStuck() {
    Runnable waiting = pool.getQueue().peek();
    if (waiting == null) {
      pool.setCorePoolSize(THREADS);
    } else if (waiting.equals(lastWaiting)) {
      grow();
    }
    lastWaiting = waiting;
  }

  private void grow() {
    pool.setCorePoolSize(pool.getPoolSize() + THREADS);
  }

  /** Lets the queued tasks run, because they tell callers that their calls have ended. */
  @Override
  public synchronized void close() {
    grow();
    pool.shutdown();
  }
}
