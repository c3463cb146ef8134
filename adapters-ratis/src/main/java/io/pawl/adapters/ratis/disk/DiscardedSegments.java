// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/// Keeps the bytes that the latest [repairs][LogInspection#repair] cut from segments, as evidence
/// for an operator. Pawl never reads them. They are compressed, because most of a torn segment is
/// padding.
public record DiscardedSegments(Path directory) {
  private static final int MAX_FILES = 8;

  /// `MILLIS-SEGMENT.gz`, so the names sort by age. Also matches the temporary file that a crash
  /// during [DurableFile#replace] leaves behind.
  private static final String NAME = "\\d+-log_.*\\.gz(\\.pawl-tmp)?";

  /// Durably stores bytes of a segment, and returns their file.
  Path keep(Segment segment, ByteSource bytes) throws IOException {
    DurableFile.createDirectories(directory);
    deleteAllBut(MAX_FILES - 1);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      bytes.copyTo(out);
    }
    Path copy = directory.resolve("%d-%s.gz".formatted(System.currentTimeMillis(), segment.name()));
    DurableFile.replace(copy, Bytes.wrap(compressed.toByteArray()));
    return copy;
  }

  /// Deletes the copies, which hold entries and keys that a compaction must remove.
  public void clear() throws IOException {
    if (Files.isDirectory(directory)) {
      deleteAllBut(0);
      DurableFile.sync(directory);
    }
  }

  private void deleteAllBut(int newestCount) throws IOException {
    List<Path> older =
        MoreFiles.listFiles(directory).stream()
            .filter(file -> String.valueOf(file.getFileName()).matches(NAME))
            .sorted(Comparator.reverseOrder())
            .skip(newestCount)
            .toList();
    for (Path file : older) {
      Files.delete(file);
    }
  }
}
