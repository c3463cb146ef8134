// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

/// The low 16 bits of a node's id, and the first two bytes of its nonces.
public record NodeSlot(int value) implements Comparable<NodeSlot> {
  public static final int MAX = 0xFFFF;

  public NodeSlot {
    checkArgument(
        value >= 0 && value <= MAX, "A slot must be between 0 and %s, not %s.", MAX, value);
  }

  @Override
  public int compareTo(NodeSlot other) {
    return Integer.compare(value, other.value);
  }

  @Override
  public String toString() {
    return "%04x".formatted(value);
  }
}
