// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched.reflect;

import java.lang.reflect.Field;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.JavaUtils;

/**
 * Wakes one thread. Ratis' implementation loses a signal sent just before the wait. An appender
 * then sleeps until its next periodic heartbeat, and the thread that applies entries for 100 ms.
 */
public final class Signal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  public Signal(String name) {
    super(name);
  }

  /** Replaces the signal that announces commits, in a division that has not started yet. */
  public static void installInUpdater(RaftServer.Division division) {
    try {
      Object state = Internals.field(division, "state").get(division);
      Field field = Internals.field(state, "stateMachineUpdater");
      Supplier<?> original = (Supplier<?>) field.get(state);
      field.set(state, JavaUtils.memoize(() -> withSignal(original.get())));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot intercept Ratis' state machine updater.", e);
    }
  }

  private static Object withSignal(Object updater) {
    try {
      Internals.field(updater, "awaitForSignal").set(updater, new Signal("updater"));
      return updater;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot replace the state machine updater's signal.", e);
    }
  }

  @Override
  public void signal() {
    signals.release();
  }

  /** Returns whether a signal has arrived since the previous call. */
  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean signaled = signals.tryAcquire(time, unit);
    signals.drainPermits();
    return signaled;
  }
}
