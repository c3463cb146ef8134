// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

/// The part of a nonce that distinguishes the processes of one node under one key. It ranges from 0
/// to 0xFFFF. Every process registers a new epoch before it encrypts.
public record LocalEpoch(int value) {
  public static final int MAX = 0xFFFF;

  public LocalEpoch {
    checkArgument(
        value >= 0 && value <= MAX, "An epoch must be between 0 and %s, not %s.", MAX, value);
  }

  public boolean isAfter(LocalEpoch other) {
    return value > other.value;
  }

  /// The number of epochs after this one.
  public int remaining() {
    return MAX - value;
  }

  @Override
  public String toString() {
    return Integer.toString(value);
  }
}
