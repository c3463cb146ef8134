// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;

/**
 * The 12 random bytes in an envelope. The encryption key is derived from the DEK and the salt, so a
 * repeated nonce is harmless if the salts differ.
 */
public record Salt(long high, int low) {
  public static final int LENGTH = Long.BYTES + Integer.BYTES;

  /** Mixes in the time, in case the random bytes repeat. */
  static Salt mixed(byte[] random, long nanos) {
    ByteBuffer bytes = ByteBuffer.wrap(random);
    return new Salt(bytes.getLong() ^ nanos, bytes.getInt());
  }

  static Salt read(ByteReader in) {
    return new Salt(in.u64("salt"), (int) in.u32("salt"));
  }

  public Bytes bytes() {
    return new ByteWriter().u64(high).u32(Integer.toUnsignedLong(low)).toBytes();
  }

  @Override
  public String toString() {
    return "%016x%08x".formatted(high, low);
  }
}
