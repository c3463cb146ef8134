// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/// A signal that wakes one thread, even if it is sent just before that thread starts to wait.
///
/// Ratis' implementation loses such a signal. The leader's thread that replicates to a follower
/// then sleeps until its next periodic heartbeat. The *updater*, the thread that applies committed
/// entries, sleeps for 100 ms.
public final class LostWakeupPatch extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  public LostWakeupPatch(String name) {
    super(name);
  }

  /// Replaces the signal that announces commits, in a division that has not started yet.
  public static void installInUpdater(RaftServer.Division division) {
    Updater.onCreation(
        division,
        updater -> RatisField.UPDATER_SIGNAL.set(updater, new LostWakeupPatch("updater")));
  }

  @Override
  public void signal() {
    signals.release();
  }

  /// Waits for a signal, unless one has arrived since the previous call. Returns false on a
  /// timeout.
  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean signaled = signals.tryAcquire(time, unit);
    signals.drainPermits();
    return signaled;
  }
}
