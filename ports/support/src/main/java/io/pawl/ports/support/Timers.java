// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Pawl's own timer thread and worker pool, with the timed methods of [CompletableFuture]. They
/// replace the JDK's timer thread and common pool, which an application's callbacks may block.
///
/// All nodes in the JVM share the threads, which stay for as long as any node [retains][#retain]
/// them.
public final class Timers {
  /// How long the idle timer thread stays while no node is open. It is short, so that a closed node
  /// leaves no thread behind.
  private static final Duration UNUSED_KEEP_ALIVE = Duration.ofMillis(50);

  private static final ThreadFactory WORKER_THREADS = threadsOf(ThreadRole.WORKER);

  private static final Pool POOL =
      new Pool(
          task -> WORKER_THREADS.newThread(task).start(),
          /* parallelism= */ Integer.MAX_VALUE,
          /* limit= */ Integer.MAX_VALUE,
          Pool.KEEP_ALIVE);

  /// Takes the place of the common pool. Its tasks may block.
  public static final Executor WORKERS = POOL;

  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(1, threadsOf(ThreadRole.TIMER));

  @GuardedBy("Timers.class")
  private static int users;

  static {
    TIMER.setRemoveOnCancelPolicy(true);
    TIMER.setKeepAliveTime(UNUSED_KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS);
    endIdleThreads();
  }

  private Timers() {}

  private static ThreadFactory threadsOf(ThreadRole role) {
    return role.newFactory(Thread.currentThread().getThreadGroup(), Timers.class.getClassLoader());
  }

  /// Keeps the threads until the result is closed, which must happen only once. Meanwhile, timers
  /// work even if the process cannot start another thread.
  public static synchronized AutoCloseable retain() {
    TIMER.allowCoreThreadTimeOut(false);
    POOL.keepIdleThreads(true);
    TIMER.prestartCoreThread();
    users++;
    return Timers::release;
  }

  private static synchronized void release() {
    if (--users == 0) {
      endIdleThreads();
    }
  }

  private static void endIdleThreads() {
    POOL.keepIdleThreads(false);
    TIMER.allowCoreThreadTimeOut(true);
  }

  /// Runs a task after a delay, on the timer thread. The task must not block.
  public static void schedule(Runnable task, long delay, TimeUnit unit) {
    TIMER.schedule(task, delay, unit);
  }

  /// Completes a future with a value unless it completes in time, and returns that future.
  @CanIgnoreReturnValue
  public static <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, @Nullable T value, long timeout, TimeUnit unit) {
    onTimeout(future, () -> future.complete(value), timeout, unit);
    return future;
  }

  /// Like [#completeOnTimeout], but fails the future with a [TimeoutException].
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit) {
    onTimeout(future, () -> future.completeExceptionally(new TimeoutException()), timeout, unit);
    return future;
  }

  private static void onTimeout(
      CompletableFuture<?> future, Runnable action, long timeout, TimeUnit unit) {
    if (!future.isDone()) {
      Future<?> timer = TIMER.schedule(action, timeout, unit);
      future.whenComplete((_, _) -> timer.cancel(false));
    }
  }
}
