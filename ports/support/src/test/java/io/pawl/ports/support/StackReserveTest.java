// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class StackReserveTest {
  /** The JVM walks the whole stack at each overflow, so a small one saves time. */
  private static final int STACK_BYTES = 224 << 10;

  @Test
  void a_larger_reserve_overflows_further_from_the_end_of_the_stack() {
    int small = framesRefusedBy(StackReserve.SMALL);
    int large = framesRefusedBy(StackReserve.LARGE);

    assertThat(small).isGreaterThan(10).isLessThan(large);
  }

  private static int framesRefusedBy(StackReserve reserve) {
    reserve.require(); // Links the code while there is enough stack.
    int[] refusals = {0};
    CompletableFuture.runAsync(
            () -> recurse(reserve, refusals),
            task -> new Thread(null, task, "small-stack", STACK_BYTES).start())
        .join();
    return refusals[0];
  }

  @SuppressWarnings("InfiniteRecursion")
  private static void recurse(StackReserve reserve, int[] refusals) {
    try {
      recurse(reserve, refusals);
    } catch (StackOverflowError e) {
      refusals[0]++;
      reserve.require();
    }
  }
}
