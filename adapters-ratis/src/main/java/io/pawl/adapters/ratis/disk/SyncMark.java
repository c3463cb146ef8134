// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import com.google.common.primitives.Longs;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/// The file that records how far a log has been synced. It may lag behind the log, but is never
/// ahead of it, so damage up to the mark cannot be a torn write. [SyncMarkWriter] keeps it up to
/// date while the log runs.
///
/// ```
/// index i64 | checksum u32 (CRC-32C of the index)
/// ```
public record SyncMark(Path file) {
  private static final int LENGTH = Long.BYTES + Integer.BYTES;

  /// Returns the index, or empty if the file is missing or damaged.
  public OptionalLong read() throws IOException {
    if (Files.notExists(file)) {
      return OptionalLong.empty();
    }
    byte[] content;
    try (InputStream in = SectorReader.open(file)) {
      content = in.readNBytes(LENGTH);
    }
    if (content.length != LENGTH) {
      return OptionalLong.empty();
    }
    long index = Longs.fromByteArray(content);
    boolean passesChecksum = encode(index).equals(Bytes.wrap(content));
    return passesChecksum ? OptionalLong.of(index) : OptionalLong.empty();
  }

  /// Durably replaces the mark.
  public void write(long index) throws IOException {
    DurableFile.replace(file, encode(index));
  }

  /// Returns the content of the file for an index.
  public static Bytes encode(long index) {
    Bytes field = Bytes.wrap(Longs.toByteArray(index));
    return new ByteWriter().bytes(field).u32(field.crc32c()).toBytes();
  }
}
