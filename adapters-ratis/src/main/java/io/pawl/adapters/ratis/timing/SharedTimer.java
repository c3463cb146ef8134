// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.support.Timers;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.Nullable;

/// The delayed tasks of all logs in the JVM. Many of them cannot be canceled, so they are run early
/// once the last log has closed. It uses the monotonic clock. Thread-safe.
public final class SharedTimer {
  /// As many as Ratis' own timer has, because a timeout may wait for the server's lock.
  private static final int TIMEOUT_THREADS = TimeoutExecutor.MAXIMUM_POOL_SIZE;

  @GuardedBy("SharedTimer.class")
  private static @Nullable Scheduler scheduler;

  /// The threads, which exist from the first task until [#drain].
  private record Scheduler(ThreadOwner threads, Executor timeouts) {
    void schedule(Runnable task, Duration delay, Executor executor) {
      threads
          .after(delay)
          .whenComplete((_, cancellation) -> {
            if (cancellation == null) {
              executor.execute(task);
            } else {
              // drain() has canceled the delay, so run the task at once.
              task.run();
            }
          });
    }
  }

  private SharedTimer() {}

  /// Returns an executor that runs each task after a delay. The tasks may block.
  public static Executor after(Duration delay) {
    return task -> scheduler().schedule(task, delay, Timers.WORKERS);
  }

  /// Runs one of Ratis' own timeouts. Ratis sets one for every request, so they share a pool of a
  /// few threads.
  public static void scheduleTimeout(Runnable task, Duration delay) {
    Scheduler current = scheduler();
    current.schedule(task, delay, current.timeouts());
  }

  private static synchronized Scheduler scheduler() {
    if (scheduler == null) {
      ThreadOwner threads = new ThreadOwner();
      scheduler = new Scheduler(threads, threads.pool(ThreadRole.LOG_TIMEOUT, TIMEOUT_THREADS));
    }
    return scheduler;
  }

  /// Runs the pending tasks now, so that nothing waits for them in vain, and ends the threads.
  public static void drain() {
    Scheduler drained = detach();
    if (drained != null) {
      drained.threads().close();
    }
  }

  private static synchronized @Nullable Scheduler detach() {
    Scheduler current = scheduler;
    scheduler = null;
    return current;
  }
}
