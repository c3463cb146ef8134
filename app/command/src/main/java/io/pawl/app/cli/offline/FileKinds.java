// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.collect.ImmutableMap;
import io.pawl.app.cli.offline.report.DiskFile.Kind;
import java.nio.file.Path;
import java.util.Map;

/// Recognizes Pawl's files by their paths.
///
/// ```
/// DATA/pawl.internal/             the node's manifest, version and lock
/// DATA/MEMBER/log/GROUP/current/  log segments, the membership and the vote
/// DATA/MEMBER/log/GROUP/sm/       snapshots
/// DATA/MEMBER/store-ENGINE/N/     generation N of the store
/// ```
final class FileKinds {
  /// Regular expressions, of which the first match counts. The last one is for the stores of other
  /// engines, whose file names are unknown.
  private static final ImmutableMap<String, Kind> KINDS =
      ImmutableMap.of(
          "pawl\\.internal/(node|version|lock|published|(created|disposable)/[^/]+)", Kind.METADATA,
          "log/[^/]+/current/log_[^/]+", Kind.LOG_SEGMENT,
          "log/[^/]+/current/raft-meta\\.conf", Kind.CONFIGURATION,
          "log/[^/]+/sm/snapshot\\.\\d+_\\d+", Kind.SNAPSHOT,
          "log/[^/]+/(in_use\\.lock|current/(raft-meta|sync-mark)|sm/[^/]+\\.md5)", Kind.METADATA,
          "store-[^/]+/(current|\\d+/pawl\\.(lock|closed))", Kind.METADATA,
          "store-rocksdb/\\d+/(CURRENT|IDENTITY|LOCK|LOG|(LOG\\.old\\.|MANIFEST-|OPTIONS-)\\d+)",
              Kind.METADATA,
          "store-rocksdb/\\d+/\\d+\\.(sst|log|blob)|store-mvstore/\\d+/rows\\.mv", Kind.STORE,
          "store-(?!(rocksdb|mvstore)/)[^/]+/\\d+/.+", Kind.STORE);

  private FileKinds() {}

  /// @param relative relative to the member's directory if it is inside that, and otherwise to the
  ///   data directory
  static Kind of(Path relative) {
    return KINDS.entrySet().stream()
        .filter(kind -> relative.toString().matches(kind.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(Kind.OTHER);
  }
}
