// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;

/// The public id of a data encryption key, from 1 to 2^32 - 1. Id 0 is reserved.
public record DekId(long value) implements Comparable<DekId> {
  public static final long MAX = 0xFFFF_FFFFL;

  public DekId {
    checkArgument(
        value >= 1 && value <= MAX, "A key id must be between 1 and %s, not %s.", MAX, value);
  }

  public static boolean isReserved(long value) {
    return value == 0;
  }

  public static DekId read(ByteReader in) {
    return new DekId(in.u32("dek_id"));
  }

  @Override
  public int compareTo(DekId other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
