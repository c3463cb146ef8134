// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.time.Duration;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutExecutor;

/// Runs Ratis' timeouts by the monotonic clock. A [Timer] follows the wall clock: if the clock
/// jumps back by an hour, the timer sleeps for an extra hour, even if the clock is corrected
/// meanwhile.
public final class WallClockPatch extends Timer {
  private static final WallClockPatch INSTANCE = new WallClockPatch();

  private WallClockPatch() {
    super(/* isDaemon= */ true);
    cancel(); // Ends the thread of the superclass.
  }

  /// Replaces the timers that all servers in this JVM share.
  public static void install() {
    RatisField.TIMERS.set(
        TimeoutExecutor.getInstance(), List.of(MemoizedSupplier.valueOf(() -> INSTANCE)));
  }

  /// The only method that Ratis calls. It never cancels a task.
  @Override
  public void schedule(TimerTask task, long delayMillis) {
    SharedTimer.scheduleTimeout(task, Duration.ofMillis(delayMillis));
  }
}
