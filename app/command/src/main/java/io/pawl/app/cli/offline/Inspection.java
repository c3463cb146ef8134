// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.command.Progress;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the readers of one data directory share.
///
/// @param kek empty for the view of a thief
/// @param keysByPath the keys that each file or store names, as its reader finds them
record Inspection(
    ClusterId cluster,
    Optional<Kek> kek,
    FileListing files,
    Problems problems,
    Progress progress,
    Map<Path, List<Long>> keysByPath) {

  /// Records that a file, or the directory of a store, names some keys as its protection.
  void addKeys(Path path, List<Long> keys) {
    keysByPath.put(
        path, Buckets.union(keysByPath.getOrDefault(path, List.of()), keys, LogStrip.MAX_KEYS));
  }

  List<Long> keysOf(Path path) {
    return keysByPath.getOrDefault(path, List.of()).stream().sorted().toList();
  }
}
