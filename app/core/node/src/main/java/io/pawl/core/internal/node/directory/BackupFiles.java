// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Where a node stages backups in its data directory, and where it records the scheduled ones. No
/// staged backup survives a restart.
public final class BackupFiles {
  private final Layout layout;

  BackupFiles(Layout layout) {
    this.layout = layout;
  }

  /// The backup that an operator is downloading.
  public Path download() {
    return layout.internal().resolve("backup");
  }

  /// The backup that is being copied to the backup directory.
  public Path scheduled() {
    return layout.internal().resolve("scheduled");
  }

  /// The list of the scheduled backups that this node has written.
  public Path ledger() {
    return layout.internal().resolve("published");
  }

  /// The file through which a recovery copies a member's state.
  public Path recovery() {
    return layout.internal().resolve("source");
  }

  public void deleteRecovery() {
    MemberFiles.deleteTree(recovery());
  }

  /// Durably deletes the backups that have yet to leave this directory. Their transfer then fails.
  public void deleteOutgoing() {
    for (Path file : List.of(download(), scheduled())) {
      DiskFaults.run(file, () -> Files.deleteIfExists(file));
    }
    DiskFaults.run(layout.root(), () -> DurableFile.sync(layout.internal()));
  }

  /// Deletes the staged backups of an earlier process.
  void deleteLeftovers() throws IOException {
    for (Path file : List.of(download(), recovery(), scheduled())) {
      Files.deleteIfExists(file);
    }
  }
}
