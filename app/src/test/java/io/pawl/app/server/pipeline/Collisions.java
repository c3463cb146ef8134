// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import com.google.common.base.Strings;
import java.util.List;
import java.util.stream.IntStream;

/** Input with which a client could attack a hash table. */
public final class Collisions {
  private Collisions() {}

  /** Distinct strings with the same hash code, which their UTF-8 bytes have too. */
  public static List<String> strings(int count) {
    return IntStream.range(0, count)
        .mapToObj(n -> Strings.padStart(Integer.toBinaryString(n), Short.SIZE, '0'))
        .map(bits -> bits.replace("0", "Aa").replace("1", "BB"))
        .toList();
  }
}
