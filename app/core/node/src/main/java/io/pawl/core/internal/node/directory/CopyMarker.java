// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// An empty file that reveals whether its directory has been copied. Its fingerprint is its inode
/// number and modification time. The device number and the change time are left out, because they
/// also change when a volume is remounted or given to another owner.
public record CopyMarker(Path file) {
  /// How many inode numbers to skip before creating the marker. `cp -a` preserves the modification
  /// time, and file systems hand out the lowest free inode number. Without the gap, a copy on a new
  /// volume, or in place of the deleted original, could have the same fingerprint.
  private static final int SKIPPED_INODES = 256;

  /// Durably creates the marker, and returns its fingerprint.
  ///
  /// @param scratch an empty directory on the same file system, which the caller deletes afterwards
  public String create(Path scratch) throws IOException {
    for (int i = 0; i < SKIPPED_INODES; i++) {
      Files.createFile(scratch.resolve(Integer.toString(i)));
    }
    Files.move(Files.createFile(scratch.resolve("marker")), file);
    DurableFile.sync(file);
    DurableFile.sync(file.resolveSibling("."));
    return fingerprint();
  }

  /// Returns whether this is the very file that had the given fingerprint.
  public boolean matches(String fingerprint) {
    return DiskFaults.get(file, () -> !Files.notExists(file) && fingerprint().equals(fingerprint));
  }

  public String fingerprint() throws IOException {
    return "%s at %s"
        .formatted(Files.getAttribute(file, "unix:ino"), Files.getLastModifiedTime(file));
  }
}
