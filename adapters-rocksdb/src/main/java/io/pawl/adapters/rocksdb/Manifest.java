// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Checks RocksDB's manifest, the list of a database's files, for damage that RocksDB does not
/// report as corruption. RocksDB reports a missing manifest as an I/O error. It loops forever on a
/// record whose type is meant for recycled write-ahead logs.
///
/// A manifest consists of 32 KiB blocks of records. Integers are little-endian:
///
/// ```
/// record   crc u32 | length u16 | type u8 | payload
/// ```
final class Manifest {
  private static final int BLOCK_SIZE = 32 << 10;
  private static final int HEADER_SIZE = 7;
  private static final int LENGTH_OFFSET = 4;
  private static final int TYPE_OFFSET = 6;

  /// The types up to this one are padding, a whole record and its three kinds of fragment.
  private static final int LAST_ORDINARY_TYPE = 4;

  private Manifest() {}

  /// Returns whether the manifest that `CURRENT` names is damaged. An incomplete last record, as a
  /// crash leaves it, does not count.
  static boolean isDamaged(Path directory) throws IOException {
    Path current = directory.resolve("CURRENT");
    if (Files.notExists(current)) {
      return false;
    }
    String name = Files.readString(current, StandardCharsets.ISO_8859_1);
    if (!name.matches("MANIFEST-\\d+\n")) {
      return true;
    }
    Path manifest = directory.resolve(name.strip());
    return Files.notExists(manifest) || hasUnexpectedRecord(manifest);
  }

  private static boolean hasUnexpectedRecord(Path manifest) throws IOException {
    try (InputStream in = Files.newInputStream(manifest)) {
      ByteBuffer block;
      do {
        block = ByteBuffer.wrap(in.readNBytes(BLOCK_SIZE)).order(ByteOrder.LITTLE_ENDIAN);
        int offset = 0;
        while (offset + HEADER_SIZE <= block.limit()) {
          if (Byte.toUnsignedInt(block.get(offset + TYPE_OFFSET)) > LAST_ORDINARY_TYPE) {
            return true;
          }
          offset += HEADER_SIZE + Short.toUnsignedInt(block.getShort(offset + LENGTH_OFFSET));
        }
      } while (block.limit() == BLOCK_SIZE);
      return false;
    }
  }
}
