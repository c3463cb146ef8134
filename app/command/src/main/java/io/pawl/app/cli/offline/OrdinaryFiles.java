// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.pawl.app.cli.offline.report.DiskFile.Kind;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Iterator;
import java.util.stream.Stream;

/// Checks that the files on an untrusted disk are safe to open: that they are directories, or
/// ordinary files of plausible sizes. A symbolic link could lead to any file on this machine,
/// opening a named pipe would block forever, and a huge file could exhaust the memory.
final class OrdinaryFiles {
  /// The limit for a file that a reader may load at once. Pawl writes much smaller ones.
  private static final long MAX_BYTES = 128 << 20;

  private OrdinaryFiles() {}

  /// Checks a directory and everything below it, if it exists.
  ///
  /// @param parent of `tree`: the data directory or a member's directory
  static void requireTree(Path parent, Path tree) throws IOException {
    if (Files.notExists(tree, NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(tree)) {
      for (Iterator<Path> rest = paths.iterator(); rest.hasNext(); ) {
        Path path = rest.next();
        requireOrdinary(path, FileKinds.of(parent.relativize(path)));
      }
    }
  }

  /// Checks a single path in a member's directory, and each directory on the way to it.
  static void requirePath(Path dataDirectory, Path path) throws IOException {
    Path names = dataDirectory.relativize(path);
    Path memberDirectory = dataDirectory.resolve(names.getName(0));
    Path step = dataDirectory;
    for (Path name : names) {
      step = step.resolve(name);
      requireOrdinary(step, FileKinds.of(memberDirectory.relativize(step)));
    }
  }

  private static void requireOrdinary(Path path, Kind kind) throws IOException {
    BasicFileAttributes file =
        Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
    if (file.isSymbolicLink()) {
      throw ClusterError.SYMLINK_FOUND.fault("%s is a symbolic link.", path);
    }
    if (file.isOther() || (file.size() > MAX_BYTES && !mayBeLarge(path, kind))) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is too large, or is not an ordinary file. Pawl did not write it.", path);
    }
  }

  /// Whether a file is streamed, or not read at all.
  private static boolean mayBeLarge(Path path, Kind kind) {
    return switch (kind) {
      case SNAPSHOT, STORE, OTHER -> true;
      case METADATA -> String.valueOf(path.getFileName()).startsWith("MANIFEST-"); // RocksDB's.
      case LOG_SEGMENT, CONFIGURATION -> false;
    };
  }
}
