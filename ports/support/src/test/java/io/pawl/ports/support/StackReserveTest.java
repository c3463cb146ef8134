// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class StackReserveTest {
  /// The JVM walks the whole stack at each overflow, so a small one saves time. The large reserve
  /// must still fit when a coverage tool has made its frames several times as large.
  private static final int STACK_BYTES = 384 << 10;

  private int refusedBySmall;
  private int refusedOnlyByLarge;

  /// Compares both on one stack, because the sizes of frames change whenever the JIT compiles.
  @Test
  void a_larger_reserve_overflows_further_from_the_end_of_the_stack() {
    StackReserve.LARGE.require(); // Links the code while there is enough stack.

    CompletableFuture.runAsync(
            this::recurse, task -> new Thread(null, task, "small-stack", STACK_BYTES).start())
        .join();

    assertThat(refusedBySmall).isGreaterThan(10);
    assertThat(refusedOnlyByLarge).isGreaterThan(10);
  }

  /// Overflows the stack, and then unwinds it until both reserves fit.
  @SuppressWarnings("InfiniteRecursion")
  private void recurse() {
    try {
      recurse();
    } catch (StackOverflowError e) {
      try {
        StackReserve.SMALL.require();
      } catch (StackOverflowError refusal) {
        refusedBySmall++;
        throw refusal;
      }
      refusedOnlyByLarge++;
      StackReserve.LARGE.require();
    }
  }
}
