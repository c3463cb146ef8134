// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.disk.LogReader;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.Segment;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads a log segment for `pawl inspect` and `pawl check-nonces`, with the node's own codecs.
final class SegmentFile {
  private SegmentFile() {}

  /// Passes each entry that has a valid checksum to `entries`, even if it follows damage.
  ///
  /// @param onDamage may throw to stop reading
  /// @return false if the file is not a log segment
  /// @throws Fault if the file has the header of a segment, but not the name of one
  @CanIgnoreReturnValue
  static boolean read(Path file, Consumer<DecodedEntry> entries, Consumer<Fault> onDamage)
      throws IOException {
    LogVisitor visitor =
        new LogVisitor() {
          @Override
          public void entry(StoredEntry entry) {
            entries.accept(DecodedEntry.of(file, entry));
          }

          @Override
          public void damaged(long offset, String reason) {
            onDamage.accept(
                LogError.LOG_DAMAGED.fault("%s, at offset %s: %s", file, offset, reason));
          }
        };
    Optional<Segment> segment = Segment.of(file);
    if (segment.isPresent()) {
      LogReader.salvage(segment.get(), visitor);
      return true;
    }
    if (startsWith(file, StoredLog.SEGMENT_HEADER)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is a log segment that has been renamed. Restore its original file name.", file);
    }
    return false;
  }

  private static boolean startsWith(Path file, Bytes prefix) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Bytes.wrap(in.readNBytes(prefix.length())).equals(prefix);
    }
  }
}
