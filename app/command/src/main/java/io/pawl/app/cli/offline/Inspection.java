// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Progress;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.Optional;

/// What the readers of one member's store, snapshots and log share.
///
/// @param root the data directory
/// @param kek the key encryption key, or empty to read only what a thief of the disk could
record Inspection(
    Path root,
    ClusterId cluster,
    Optional<Kek> kek,
    OpenedFiles opened,
    Problems problems,
    Progress progress) {

  /// Returns a path as the report shows it.
  String nameOf(Path file) {
    return Printable.relativePath(root, file);
  }
}
