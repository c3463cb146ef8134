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
  private static @Nullable Pending pending;

  private record Pending(ThreadOwner threads, Executor timeouts) {
    void schedule(Runnable task, Duration delay, Executor executor) {
      threads
          .after(delay)
          .whenComplete((_, drained) -> {
            if (drained == null) {
              executor.execute(task);
            } else {
              task.run();
            }
          });
    }
  }

  private SharedTimer() {}

  /// Returns an executor that runs each task after a delay. The tasks may block.
  public static Executor after(Duration delay) {
    return task -> pending().schedule(task, delay, Timers.WORKERS);
  }

  /// Runs one of Ratis' own timeouts. It has one for every request, so they share a few threads.
  public static void scheduleTimeout(Runnable task, Duration delay) {
    Pending current = pending();
    current.schedule(task, delay, current.timeouts());
  }

  private static synchronized Pending pending() {
    if (pending == null) {
      ThreadOwner threads = new ThreadOwner();
      pending = new Pending(threads, threads.pool(ThreadRole.LOG_TIMEOUT, TIMEOUT_THREADS));
    }
    return pending;
  }

  /// Runs the pending tasks now, so that nothing waits for them in vain, and ends the threads.
  public static void drain() {
    Pending drained = detach();
    if (drained != null) {
      drained.threads().close();
    }
  }

  private static synchronized @Nullable Pending detach() {
    Pending current = pending;
    pending = null;
    return current;
  }
}
