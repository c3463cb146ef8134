// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Turns a simulated fault on and off, such as the lag of a member. Several causes may overlap, and
/// the fault stays on until the last of them has ended.
final class FaultSwitch {
  private final Consumer<Boolean> setOn;
  private int causes;

  FaultSwitch(Consumer<Boolean> setOn) {
    this.setOn = setOn;
  }

  /// Adds a cause that lasts until `end`. The result completes once that cause has been removed.
  @CanIgnoreReturnValue
  CompletableFuture<Void> turnOnUntil(CompletableFuture<?> end) {
    causes++;
    setOn.accept(true);
    return end.thenRun(() -> {
      causes--;
      setOn.accept(causes > 0);
    });
  }
}
