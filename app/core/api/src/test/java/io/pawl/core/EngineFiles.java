// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/// Finds rows in the files of both storage engines, whether the engine still uses them or not.
final class EngineFiles {
  private static final int MAX_ROWS_PER_PAGE = 1000;

  @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
  record StoredRow(byte[] key, byte[] value) {}

  private EngineFiles() {}

  static List<StoredRow> rowsIn(Path file) throws IOException {
    if (file.toString().endsWith(".sst")) {
      return rowsInTable(file);
    }
    return file.toString().endsWith(".mv") ? rowsInPages(Files.readAllBytes(file)) : List.of();
  }

  private static List<StoredRow> rowsInTable(Path file) throws IOException {
    RocksDB.loadLibrary();
    List<StoredRow> rows = new ArrayList<>();
    try (Options options = new Options();
        ReadOptions read = new ReadOptions();
        SstFileReader table = new SstFileReader(options)) {
      table.open(file.toString());
      try (SstFileReaderIterator row = table.newIterator(read)) {
        for (row.seekToFirst(); row.isValid(); row.next()) {
          rows.add(new StoredRow(row.key(), row.value()));
        }
      }
    } catch (RocksDBException e) {
      throw new IOException(e);
    }
    return rows;
  }

  /// Tries every offset of an MVStore file as the start of a leaf page, which begins with its
  /// length.
  private static List<StoredRow> rowsInPages(byte[] bytes) {
    ByteBuffer file = ByteBuffer.wrap(bytes);
    List<StoredRow> rows = new ArrayList<>();
    for (int at = 0; at + Integer.BYTES <= bytes.length; at++) {
      int length = file.getInt(at);
      if (length > 16 && length <= bytes.length - at) {
        try {
          rows.addAll(rowsInLeaf(file.slice(at, length)));
        } catch (BufferUnderflowException notAPage) {
          // Try the next offset.
        }
      }
    }
    return rows;
  }

  /// ```
  /// length u32 | check u16 | page number | map id | count | type u8 = 0 | the keys | the values
  /// ```
  private static List<StoredRow> rowsInLeaf(ByteBuffer page) {
    page.position(Integer.BYTES + Short.BYTES);
    int pageNumber = readNumber(page);
    int mapId = readNumber(page);
    int count = readNumber(page);
    if (pageNumber < 0 || mapId < 0 || count < 1 || count > MAX_ROWS_PER_PAGE || page.get() != 0) {
      return List.of();
    }
    List<byte[]> keys = Stream.generate(() -> readBytes(page)).limit(count).toList();
    List<StoredRow> rows = keys.stream().map(key -> new StoredRow(key, readBytes(page))).toList();
    return page.hasRemaining() ? List.of() : rows;
  }

  private static byte[] readBytes(ByteBuffer page) {
    int length = readNumber(page);
    if (length < 0 || length > page.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    page.get(bytes);
    return bytes;
  }

  /// Reads a variable-length integer, which has seven bits per byte, starting with the lowest.
  private static int readNumber(ByteBuffer page) {
    int number = 0;
    byte next;
    int shift = 0;
    do {
      next = page.get();
      number |= (next & 0x7f) << shift;
      shift += 7;
    } while (next < 0);
    return number;
  }
}
