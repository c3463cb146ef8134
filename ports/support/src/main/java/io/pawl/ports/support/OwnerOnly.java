// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// Makes files and directories private from the moment they are created, whatever the umask. A file
/// system without POSIX permissions applies its own defaults.
public final class OwnerOnly {
  private OwnerOnly() {}

  /// Creates a file with mode 0600, and opens it.
  ///
  /// @throws FileAlreadyExistsException if the path exists, even as a symlink
  public static OutputStream newOutputStream(Path file) throws IOException {
    Files.createFile(file, attributes(file, "rw-------"));
    return Files.newOutputStream(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
  }

  /// Returns the attributes that create a directory with mode 0700.
  static FileAttribute<?>[] directoryAttributes(Path directory) {
    return attributes(directory, "rwx------");
  }

  private static FileAttribute<?>[] attributes(Path path, String mode) {
    if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return new FileAttribute<?>[0];
    }
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
    };
  }
}
