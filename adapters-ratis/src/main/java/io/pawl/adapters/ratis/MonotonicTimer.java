// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.pawl.adapters.ratis.reflection.RatisField;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutExecutor;

/**
 * Runs Ratis' timeouts by the monotonic clock. A {@link Timer} follows the wall clock. If that is
 * set back, the timer sleeps for as long, even if the clock is corrected meanwhile.
 */
final class MonotonicTimer extends Timer {
  private static final MonotonicTimer INSTANCE = new MonotonicTimer();

  /** Has as many threads as Ratis has timers, because a task may wait for the server's lock. */
  private final ScheduledExecutorService scheduler =
      Executors.newScheduledThreadPool(
          TimeoutExecutor.MAXIMUM_POOL_SIZE,
          new ThreadFactoryBuilder().setNameFormat("pawl-log-timeout").setDaemon(true).build());

  private MonotonicTimer() {
    super(/* isDaemon= */ true);
    cancel(); // Ends the thread of the superclass.
  }

  /** Replaces the timers that all servers in this JVM share. */
  static void install() {
    RatisField.TIMERS.set(
        TimeoutExecutor.getInstance(), List.of(MemoizedSupplier.valueOf(() -> INSTANCE)));
  }

  /** The only method that Ratis calls. It never cancels a task. */
  @Override
  public void schedule(TimerTask task, long delayMillis) {
    var unused = scheduler.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
  }
}
