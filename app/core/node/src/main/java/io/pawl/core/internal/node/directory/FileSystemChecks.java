// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a node requires of the file system before it uses a data directory.
final class FileSystemChecks {
  private static final Logger LOG = LoggerFactory.getLogger(FileSystemChecks.class);
  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");

  private FileSystemChecks() {}

  /// Checks that this process may write to the directory, or create it.
  static void requireWritable(Path root) throws IOException {
    Path existing = nearestDirectory(root);
    if (!Files.isWritable(existing)) {
      throw StoreError.DIRECTORY_UNWRITABLE.fault(
          "Cannot use the data directory %s: this process may not write to %s, whose owner is %s.",
          root, existing, Files.getOwner(existing).getName());
    }
  }

  private static Path nearestDirectory(Path root) {
    Path existing = root;
    while (!Files.isDirectory(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }

  /// Checks that a file can be replaced atomically and durably, by trying that in the directory or
  /// in its nearest existing ancestor.
  static void requireDurableRename(Path root) {
    Path existing = nearestDirectory(root);
    try {
      Path file = existing.resolve(".pawl-probe-" + UUID.randomUUID());
      DurableFile.replace(file, Bytes.EMPTY);
      Files.delete(file);
    } catch (IOException e) {
      throw ClusterError.FILESYSTEM_UNSUPPORTED.fault(
          e, "A test write in %s failed: %s.", existing, e);
    }
  }

  /// Rejects a symbolic link anywhere in a directory tree, which need not exist. Ratis and RocksDB
  /// follow links, so a planted one could overwrite or delete any file of the service user.
  static void requireNoLinks(Path tree) throws IOException {
    requireNotLink(tree);
    if (Files.isDirectory(tree)) {
      for (Path entry : MoreFiles.listFiles(tree)) {
        requireNoLinks(entry);
      }
    }
  }

  /// Removes the permissions of other users from a directory, unless it is missing or a link. A
  /// failure is only logged, because some volumes have fixed permissions or another owner.
  static void restrictToOwner(Path directory) {
    if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    PosixFileAttributeView view =
        Files.getFileAttributeView(
            directory, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    try {
      if (!OWNER.containsAll(view.readAttributes().permissions())) {
        view.setPermissions(OWNER);
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot set the mode of {} to 0700: {}. Make sure that other users cannot read it.",
          directory,
          e.toString());
    }
  }

  static void requireNotLink(Path path) {
    if (Files.isSymbolicLink(path)) {
      throw ClusterError.SYMLINK_FOUND.fault("%s is a symbolic link.", path);
    }
  }
}
