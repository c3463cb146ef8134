// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Detects files that were modified while a store was closed, for storage engines that cannot
/// detect this themselves. A clean shutdown records the files' checksum in a marker file, and the
/// next open verifies and deletes it.
///
/// @param glob selects the files in the directory that the checksum covers. A subdirectory that
///   matches is covered in full
@Api(Audience.ADAPTERS)
public record ShutdownMarker(Path directory, String glob) {
  private static final String MARKER_FILE = "pawl.closed";

  /// The content of the marker of a corrupted store. No checksum equals it.
  private static final String CORRUPTED = "damaged";

  /// The result of verifying the files against the marker.
  public enum Verdict {
    UNCHANGED,
    CHANGED,
    /// There is no marker: the files are new, or were not closed cleanly.
    NOT_CLOSED
  }

  /// Verifies the files against the marker. This reads them in full.
  public Verdict verify() throws IOException {
    Optional<String> marker = readMarker();
    if (marker.isEmpty()) {
      return Verdict.NOT_CLOSED;
    }
    return marker.get().equals(checksum()) ? Verdict.UNCHANGED : Verdict.CHANGED;
  }

  /// Deletes the marker. Call this before modifying the files.
  public void markOpen() throws IOException {
    Files.deleteIfExists(directory.resolve(MARKER_FILE));
    DurableFile.sync(directory);
  }

  /// Records the checksum, unless the files were [marked as corrupted][#markCorrupted]. Call this
  /// after closing the files and before releasing their lock.
  public void markClosed() throws IOException {
    if (!readMarker().equals(Optional.of(CORRUPTED))) {
      writeMarker(checksum());
    }
  }

  /// Makes the next verification fail. Call this on finding corruption while the files are open.
  public void markCorrupted() throws IOException {
    writeMarker(CORRUPTED);
  }

  private Optional<String> readMarker() throws IOException {
    Path marker = directory.resolve(MARKER_FILE);
    return Files.notExists(marker)
        ? Optional.empty()
        : Optional.of(Files.readString(marker, StandardCharsets.ISO_8859_1));
  }

  private void writeMarker(String content) throws IOException {
    DurableFile.replace(directory.resolve(MARKER_FILE), Bytes.utf8(content));
  }

  private String checksum() throws IOException {
    CRC32C checksum = new CRC32C();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      for (Path file : Sets.newTreeSet(files)) {
        update(checksum, file);
      }
    }
    return Long.toHexString(checksum.getValue());
  }

  private static void update(CRC32C checksum, Path path) throws IOException {
    if (Files.isDirectory(path)) {
      for (Path child : Sets.newTreeSet(MoreFiles.listFiles(path))) {
        update(checksum, child);
      }
    } else {
      try (FileInputStream in = new FileInputStream(path.toFile())) {
        new CheckedInputStream(in, checksum).transferTo(OutputStream.nullOutputStream());
      }
    }
  }
}
