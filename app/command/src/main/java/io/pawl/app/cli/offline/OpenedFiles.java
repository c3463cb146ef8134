// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Remembers which files an inspection has opened, and the IDs of the keys that each names as its
/// protection. A store counts as one file, under the path of its directory.
final class OpenedFiles {
  private final Map<Path, List<Long>> keysByPath = new HashMap<>();

  void add(Path path) {
    keysByPath.putIfAbsent(path, List.of());
  }

  void addKeys(Path path, List<Long> keys) {
    keysByPath.put(
        path, Buckets.union(keysByPath.getOrDefault(path, List.of()), keys, LogStrip.MAX_KEYS));
  }

  /// Returns the keys in ascending order, or empty if the file was not opened.
  Optional<List<Long>> keysOf(Path path) {
    return Optional.ofNullable(keysByPath.get(path)).map(keys -> keys.stream().sorted().toList());
  }
}
