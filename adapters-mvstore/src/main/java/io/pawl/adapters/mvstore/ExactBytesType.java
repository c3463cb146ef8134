// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;

/// MVStore's type for byte arrays, without its estimates of their size. MVStore would assume that a
/// row is about as large as the earlier ones, and so buffer many large rows as if they were small.
///
/// It also rejects an implausible length in the file, which MVStore would trust.
final class ExactBytesType extends BasicDataType<byte[]> {
  static final ExactBytesType INSTANCE = new ExactBytesType();

  /// Far more than a page ever has.
  private static final int MAX_KEYS_PER_PAGE = 1 << 16;

  private ExactBytesType() {}

  @Override
  public boolean isMemoryEstimationAllowed() {
    return false;
  }

  @Override
  public int compare(byte[] one, byte[] other) {
    return ByteArrayDataType.INSTANCE.compare(one, other);
  }

  @Override
  public int getMemory(byte[] bytes) {
    return ByteArrayDataType.INSTANCE.getMemory(bytes);
  }

  @Override
  public void write(WriteBuffer out, byte[] bytes) {
    ByteArrayDataType.INSTANCE.write(out, bytes);
  }

  @Override
  public byte[] read(ByteBuffer in) {
    int length = DataUtils.readVarInt(in);
    requirePlausible(length, in.remaining());
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  @Override
  public byte[][] createStorage(int size) {
    requirePlausible(size, MAX_KEYS_PER_PAGE);
    return ByteArrayDataType.INSTANCE.createStorage(size);
  }

  /// Keeps a corrupt length from allocating gigabytes.
  private static void requirePlausible(int length, int limit) {
    if (length < 0 || length > limit) {
      throw DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "A length is corrupt");
    }
  }
}
