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
/// @param keysByPath each file or store that a reader has opened, with the keys that it names
record Inspection(
    ClusterId cluster,
    Optional<Kek> kek,
    FileListing files,
    Problems problems,
    Progress progress,
    Map<Path, List<Long>> keysByPath) {

  /// Records that a reader has opened a file, or the directory of a store.
  void markRead(Path path) {
    keysByPath.putIfAbsent(path, List.of());
  }

  /// Records that a file, or the directory of a store, names some keys as its protection.
  void addKeys(Path path, List<Long> keys) {
    keysByPath.put(
        path, Buckets.union(keysByPath.getOrDefault(path, List.of()), keys, LogStrip.MAX_KEYS));
  }

  /// Returns the keys that a file or a store names, or empty if no reader has opened it.
  Optional<List<Long>> keysOf(Path path) {
    return Optional.ofNullable(keysByPath.get(path)).map(keys -> keys.stream().sorted().toList());
  }
}
