// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

/// A composite key, which [Codec#pair] encodes.
public record Pair<A, B>(A first, B second) {
  public Pair {
    requireNonNull(first);
    requireNonNull(second);
  }

  public static <A, B> Pair<A, B> of(A first, B second) {
    return new Pair<>(first, second);
  }
}
