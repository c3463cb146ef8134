// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static com.google.common.base.Verify.verify;

import java.nio.ByteBuffer;

/** The keys and the plaintexts of the rows, which are the same in both systems. */
final class Rows {
  private static final int VALUE_BYTES = Integer.getInteger("valueBytes", 256);

  private Rows() {}

  static String key(int row) {
    return "row-" + row;
  }

  /** The padding can be zeros, because neither system compresses a value before encrypting it. */
  static byte[] encode(int row, long count) {
    return ByteBuffer.allocate(VALUE_BYTES).putInt(row).putLong(count).array();
  }

  /** Returns the count in a value, which must belong to this row. */
  static long decode(int row, byte[] value) {
    ByteBuffer fields = ByteBuffer.wrap(value);
    verify(value.length == VALUE_BYTES && fields.getInt() == row, "Row %s has a wrong value.", row);
    return fields.getLong();
  }
}
