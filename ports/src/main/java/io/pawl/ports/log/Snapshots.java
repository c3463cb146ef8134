// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.LogPosition;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/// Copies a member's state to and from a file, which can replace the log entries that produced the
/// state. The log uses snapshots to stay short, and to bring a lagging member up to date.
///
/// The file must be authenticated, and also encrypted if the state holds a secret.
///
/// [#writeSnapshot] may run concurrently with [Applier#apply]. [#readSnapshot] runs concurrently
/// with neither.
public interface Snapshots {
  /// Writes a consistent snapshot of the entire state to a new file, without blocking new entries.
  /// The state must have applied an entry. Both the file and the store are durable when this method
  /// returns.
  ///
  /// @return the position of the last entry in the snapshot. The log may be purged up to it
  LogPosition writeSnapshot(Path file);

  /// Verifies a snapshot, which must not be older than the state, and replaces the entire state
  /// with its contents. A crash leaves either state.
  ///
  /// @throws io.pawl.domain.fault.Fault `SNAPSHOT_MALFORMED` if the file is not authentic. The
  ///   library also throws `SNAPSHOT_VERSION_UNKNOWN` if its format is unsupported, `KEK_MISMATCH`
  ///   if its key cannot be unwrapped, `RELEASE_TOO_OLD`, `SNAPSHOT_FOREIGN` if it belongs to
  ///   another cluster, or `DISK_SPACE_LOW` if the disk has no room for both states. The state is
  ///   unchanged in these cases
  void readSnapshot(Path file);

  /// Like [#readSnapshot], before the log has started. Nothing reads the state yet, so it may be
  /// deleted first to free its disk space. A crash can then leave it empty.
  default void readSnapshotAtStartup(Path file) {
    readSnapshot(file);
  }

  /// Verifies a snapshot as [#readSnapshot] does, but leaves the state unchanged.
  ///
  /// @param progress receives the number of bytes that have been read so far. It may block, or
  ///   throw to end the verification
  /// @return the last entry in the snapshot
  AppliedEntry verifySnapshot(Path file, LongConsumer progress);

  /// Like [#verifySnapshot], but need only read and authenticate the start of the file. The rest
  /// may be damaged or forged. Override this if a snapshot is too large to read at every startup.
  default AppliedEntry peekSnapshot(Path file) {
    return verifySnapshot(file, _ -> {});
  }

  /// Returns the key that a snapshot claims to be protected by, without authenticating it.
  DekId keyOfSnapshot(Path file);
}
