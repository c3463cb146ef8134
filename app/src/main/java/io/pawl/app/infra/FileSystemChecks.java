// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import com.google.common.io.MoreFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** What a node requires of the file system before it uses a data directory. */
public final class FileSystemChecks {
  private FileSystemChecks() {}

  /** Probes the file system in the directory, or in its nearest existing ancestor. */
  public static void requireDurableRename(Path root) {
    Path existing = root;
    while (!Files.isDirectory(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    try {
      Path file = existing.resolve(".pawl-probe-" + UUID.randomUUID());
      DurableFile.replace(file, Bytes.EMPTY);
      Files.delete(file);
    } catch (IOException e) {
      throw new Fault(
          Sentinel.FILESYSTEM_UNSUPPORTED,
          "A test write in %s failed: %s.".formatted(existing, e),
          e);
    }
  }

  /**
   * Rejects a symbolic link anywhere in a directory tree, which need not exist. Ratis and RocksDB
   * follow links, so a planted one could overwrite or delete any file of the service user.
   */
  public static void requireNoLinks(Path tree) throws IOException {
    requireNotLink(tree);
    if (Files.isDirectory(tree)) {
      for (Path entry : MoreFiles.listFiles(tree)) {
        requireNoLinks(entry);
      }
    }
  }

  public static void requireNotLink(Path path) {
    if (Files.isSymbolicLink(path)) {
      throw new Fault(Sentinel.SYMLINK_FOUND, "%s is a symbolic link.".formatted(path));
    }
  }
}
