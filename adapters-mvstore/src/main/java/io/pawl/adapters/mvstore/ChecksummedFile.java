// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/// Detects corruption of an open file, which MVStore itself does not. It keeps a checksum of each
/// block in memory, about 1 MiB per GiB, and verifies it on every read. The content at construction
/// is trusted. Not thread-safe.
final class ChecksummedFile {
  private static final int BLOCK_SIZE = 4096;
  private static final int CRC_OF_ZEROS = crc(new byte[BLOCK_SIZE]);

  private final RandomAccessFile file;
  private int[] checksums = new int[0];
  private long length;

  /// A failed write leaves blocks that differ from their new checksums. That is not corruption, so
  /// a later mismatch is reported as this failure.
  private Optional<IOException> failedWrite = Optional.empty();

  /// A block differs from what was written to it.
  static final class MismatchException extends IOException {
    private static final long serialVersionUID = 1;

    MismatchException(long offset) {
      super("Checksum mismatch in the block at offset %s.".formatted(offset));
    }
  }

  ChecksummedFile(RandomAccessFile file) throws IOException {
    this.file = file;
    resize(file.length());
    for (int block = 0; offsetOf(block) < length; block++) {
      checksums[block] = checksum(readUnverified(block));
    }
  }

  long length() {
    return length;
  }

  /// Reads at most to the end of one block. Returns the number of bytes, or -1 past the end.
  int read(ByteBuffer target, long position) throws IOException {
    if (position >= length) {
      return -1;
    }
    int block = blockAt(position);
    int count = (int) Math.min(target.remaining(), endOf(block, length) - position);
    target.put(readVerified(block), (int) (position % BLOCK_SIZE), count);
    return count;
  }

  /// Writes all of a heap buffer. A block that is overwritten only in part is verified first,
  /// because its new checksum also covers the bytes that remain.
  void write(ByteBuffer source, long position) throws IOException {
    ByteBuffer data = source.slice();
    long end = position + data.limit();
    resize(Math.max(length, end));
    for (long next = position; next < end; next = position + data.position()) {
      int block = blockAt(next);
      int count = (int) (endOf(block, end) - next);
      byte[] content = count == BLOCK_SIZE ? new byte[BLOCK_SIZE] : readVerified(block);
      data.get(content, (int) (next % BLOCK_SIZE), count);
      checksums[block] = checksum(content);
    }
    try {
      file.seek(position);
      file.write(data.array(), data.arrayOffset(), data.limit());
    } catch (IOException e) {
      failedWrite = Optional.of(e);
      throw e;
    }
    source.position(source.limit());
  }

  void truncate(long size) throws IOException {
    if (size < length) {
      // The checksum of a partial block is that of the block padded with zeros.
      int restOfLastBlock = Math.floorMod(-size, BLOCK_SIZE);
      write(ByteBuffer.allocate(restOfLastBlock), size);
      file.setLength(size);
      resize(size);
    }
  }

  /// Verifies the whole file.
  void verify() throws IOException {
    for (int block = 0; offsetOf(block) < length; block++) {
      readVerified(block);
    }
  }

  private byte[] readVerified(int block) throws IOException {
    byte[] content = readUnverified(block);
    if (checksum(content) != checksums[block]) {
      throw failedWrite
          .map(it -> new IOException(it.getMessage(), it))
          .orElseGet(() -> new MismatchException(offsetOf(block)));
    }
    return content;
  }

  /// Pads the block with zeros if the file ends before it does.
  private byte[] readUnverified(int block) throws IOException {
    byte[] content = new byte[BLOCK_SIZE];
    file.seek(offsetOf(block));
    int filled = 0;
    int count = 0;
    while (count >= 0 && filled < BLOCK_SIZE) {
      count = file.read(content, filled, BLOCK_SIZE - filled);
      filled += count;
    }
    return content;
  }

  private void resize(long size) {
    if (size != length) {
      checksums = Arrays.copyOf(checksums, Math.toIntExact(Math.ceilDiv(size, BLOCK_SIZE)));
      length = size;
    }
  }

  /// Returns a block's checksum. It is 0 for a block of zeros, so that a block that was never
  /// written needs no initialization.
  private static int checksum(byte[] content) {
    return crc(content) ^ CRC_OF_ZEROS;
  }

  private static int crc(byte[] content) {
    return (int) Bytes.wrap(content).crc32c();
  }

  private static int blockAt(long position) {
    return Math.toIntExact(position / BLOCK_SIZE);
  }

  private static long offsetOf(int block) {
    return (long) block * BLOCK_SIZE;
  }

  /// The offset at which a block ends, or `limit` if that is smaller.
  private static long endOf(int block, long limit) {
    return Math.min(offsetOf(block + 1), limit);
  }
}
