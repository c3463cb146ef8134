// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import java.nio.ByteBuffer;

/// Locates a page and authenticates it. No other ciphertext that decrypts has the same tag, so a
/// reference stands for one exact content, as a hash does in a Merkle tree.
///
/// ```
/// id u64 | tag 16
/// ```
record PageRef(long id, long tagHigh, long tagLow) {
  static final int LENGTH = 3 * Long.BYTES;

  /// Returns the reference to a ciphertext, which starts with its tag.
  static PageRef to(long id, byte[] ciphertext) {
    ByteBuffer tag = ByteBuffer.wrap(ciphertext);
    return new PageRef(id, tag.getLong(), tag.getLong());
  }

  static PageRef read(ByteBuffer in) {
    return new PageRef(in.getLong(), in.getLong(), in.getLong());
  }

  void writeTo(ByteBuffer out) {
    out.putLong(id).putLong(tagHigh).putLong(tagLow);
  }
}
