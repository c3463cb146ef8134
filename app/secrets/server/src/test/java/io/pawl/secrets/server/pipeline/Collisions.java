// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Input with which a client could attack a hash table. */
public final class Collisions {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private Collisions() {}

  /** Distinct strings with the same hash code, which their UTF-8 bytes have too. */
  public static List<String> strings(int count) {
    return IntStream.range(0, count)
        .mapToObj(n -> Strings.padStart(Integer.toBinaryString(n), Short.SIZE, '0'))
        .map(bits -> bits.replace("0", "Aa").replace("1", "BB"))
        .toList();
  }

  /** Eight times the keys cost about 11 times as much in a search tree, and 64 times in a list. */
  public static void assertCollisionsAreCheap(
      int keys, Function<List<String>, Supplier<?>> workload) {
    Supplier<?> small = workload.apply(strings(keys / 8));
    Supplier<?> large = workload.apply(strings(keys));
    long anEighth = Long.MAX_VALUE;
    long all = Long.MAX_VALUE;
    // The runs alternate, so that a late JIT compilation cannot speed up only the small ones.
    for (int run = 0; run < 20; run++) {
      anEighth = Math.min(anEighth, cpuNanos(small));
      all = Math.min(all, cpuNanos(large));
    }

    assertThat(all).isLessThan(32 * anEighth);
  }

  private static long cpuNanos(Supplier<?> work) {
    long start = THREADS.getCurrentThreadCpuTime();
    assertThat(work.get()).isNotNull();
    return THREADS.getCurrentThreadCpuTime() - start;
  }
}
