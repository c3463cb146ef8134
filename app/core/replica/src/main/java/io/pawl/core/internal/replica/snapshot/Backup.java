// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.core.internal.replica.keys.KekChoice;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/// A file that a database can be restored from, and that has been authenticated completely. Every
/// release restores every backup since Pawl 5.1, and presents its rows in the current formats.
public sealed interface Backup permits SnapshotFile, Release5Backup {

  /// Like [#authenticate(Path, Kek, LongConsumer)], without reports of its progress.
  static Backup authenticate(Path file, Kek kek) {
    return authenticate(file, kek, _ -> {});
  }

  /// Authenticates a backup of this release or of an earlier one.
  ///
  /// @param kek must stay open for as long as the rows are read
  /// @param progress receives the number of bytes that have been read
  /// @throws Fault `SNAPSHOT_MALFORMED`, `SNAPSHOT_VERSION_UNKNOWN`, `KEK_MISMATCH`,
  ///   `RELEASE_TOO_OLD`, `CLUSTER_TOO_OLD`, or `TABLE_UNKNOWN` if it has a table that this release
  ///   lacks
  static Backup authenticate(Path file, Kek kek, LongConsumer progress) {
    Bytes start = SnapshotHeader.readStart(file);
    return Release5File.startsWithHeader(start)
        ? Release5Backup.verify(file, start, kek, progress)
        : SnapshotFile.verify(file, kek::unwrap, progress).requireSupported();
  }

  /// The cluster that took the backup.
  ClusterId cluster();

  KeyRing ring();

  /// Returns those of the configured KEKs that a restore needs.
  default List<Kek> neededKeks(Kek configured) {
    return List.of(new KekChoice(configured, cluster()).wrapping(ring()));
  }

  /// Passes every row to the visitor. The rows are authenticated again, because the file may have
  /// changed since it was verified.
  ///
  /// @param progress receives the number of bytes that have been read
  void forEachRow(BiConsumer<Bytes, Bytes> visitor, LongConsumer progress);

  default void forEachRow(BiConsumer<Bytes, Bytes> visitor) {
    forEachRow(visitor, _ -> {});
  }
}
