// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import com.google.common.collect.Sets;
import io.pawl.domain.wire.Bytes;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Detects files that were modified while a store was closed, for storage engines that cannot detect
 * this themselves. A clean shutdown records the files' checksum in a marker file, and the next open
 * verifies and deletes it.
 */
public final class ClosedFiles {
  private static final String RECORD = "pawl.closed";

  private final Path folder;
  private final String glob;

  /** The result of verifying the files against the marker. */
  public enum State {
    UNCHANGED,
    CHANGED,
    /** There is no marker: the files are new, or were not closed cleanly. */
    NOT_CLOSED
  }

  /**
   * @param glob selects the files in the directory that the checksum covers
   */
  public ClosedFiles(Path folder, String glob) {
    this.folder = folder;
    this.glob = glob;
  }

  /** Verifies the files against the marker. This reads them in full. */
  public State state() throws IOException {
    Path record = folder.resolve(RECORD);
    if (Files.notExists(record)) {
      return State.NOT_CLOSED;
    }
    return Files.readString(record, StandardCharsets.ISO_8859_1).equals(checksum())
        ? State.UNCHANGED
        : State.CHANGED;
  }

  /** Deletes the marker. Call this before modifying the files. */
  public void opened() throws IOException {
    Files.deleteIfExists(folder.resolve(RECORD));
    DurableFile.sync(folder);
  }

  /** Records the checksum. Call this after closing the files and before releasing their lock. */
  public void closed() throws IOException {
    record(checksum());
  }

  /** Makes the next verification fail. Call this on finding corruption while the files are open. */
  public void damaged() throws IOException {
    record("damaged");
  }

  private void record(String text) throws IOException {
    DurableFile.replace(
        folder.resolve(RECORD), Bytes.owning(text.getBytes(StandardCharsets.ISO_8859_1)));
  }

  private String checksum() throws IOException {
    CRC32C checksum = new CRC32C();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, glob)) {
      for (Path file : Sets.newTreeSet(found)) {
        try (FileInputStream in = new FileInputStream(file.toFile())) {
          new CheckedInputStream(in, checksum).transferTo(OutputStream.nullOutputStream());
        }
      }
    }
    return Long.toHexString(checksum.getValue());
  }
}
