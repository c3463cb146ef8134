// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/// Remembers which file or directory a path leads to, by its device and inode numbers. No other
/// file can take those numbers while this one exists or is open.
public final class FileIdentity {
  private final Path path;
  private final Optional<Object> key;

  public FileIdentity(Path path) throws IOException {
    this.path = path;
    this.key = keyOf(path);
  }

  /// Returns false once the file has been moved, deleted, unmounted or mounted over.
  public boolean isInPlace() throws IOException {
    try {
      return keyOf(path).equals(key);
    } catch (NoSuchFileException gone) {
      return false;
    }
  }

  /// Call this before writing or deleting through the path.
  public void requireInPlace() throws IOException {
    if (!isInPlace()) {
      throw new IOException(path + " was moved, deleted, unmounted or mounted over");
    }
  }

  private static Optional<Object> keyOf(Path path) throws IOException {
    return Optional.ofNullable(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
  }
}
