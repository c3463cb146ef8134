// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Lets a transition choose the moment at which the faults strike. Only the first firing counts.
public final class Trigger {
  private final double aim;
  private final CompletableFuture<Void> fired = new CompletableFuture<>();
  private final CompletableFuture<Void> struck = new CompletableFuture<>();

  /// @param aim how far into the transition the faults should strike, from 0 to 1
  public Trigger(double aim) {
    this.aim = aim;
  }

  double aim() {
    return aim;
  }

  /// Blocks until the faults are in effect, so that the caller can hold a message back.
  void fire() {
    fired.complete(null);
    struck.join();
  }

  /// Makes the faults strike at some point in a window that starts now. Does not block.
  public void fireWithin(Duration window) {
    fired.completeOnTimeout(null, (long) (aim * window.toNanos()), TimeUnit.NANOSECONDS);
  }

  boolean hasStruck() {
    return struck.isDone();
  }

  /// Waits until the trigger fires, and then injects the faults. Throws if the transition fails.
  public void onFire(CompletableFuture<Void> transition, Runnable inject) {
    try {
      transition.exceptionally(failure -> {
        fired.completeExceptionally(failure);
        return null;
      });
      fired.join();
      inject.run();
    } finally {
      struck.complete(null);
    }
  }
}
