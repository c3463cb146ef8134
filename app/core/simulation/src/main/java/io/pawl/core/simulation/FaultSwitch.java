// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A fault that can have overlapping causes, and lasts until the last of them has ended.
final class FaultSwitch {
  private final Consumer<Boolean> setter;
  private int causes;

  FaultSwitch(Consumer<Boolean> setter) {
    this.setter = setter;
  }

  @CanIgnoreReturnValue
  CompletableFuture<Void> onUntil(CompletableFuture<?> end) {
    causes++;
    setter.accept(true);
    return end.thenRun(() -> {
      causes--;
      setter.accept(causes > 0);
    });
  }
}
