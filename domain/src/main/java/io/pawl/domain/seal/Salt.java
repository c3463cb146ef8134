// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;

/// The 12 pseudorandom bytes in an envelope. The encryption key is derived from the DEK and the
/// salt, so a repeated nonce is harmless if the salts differ.
public record Salt(long high, int low) {
  static final int LENGTH = Long.BYTES + Integer.BYTES;

  /// Returns the salt that consists of the first 12 bytes of the array.
  static Salt fromPrefix(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return new Salt(buffer.getLong(), buffer.getInt());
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
