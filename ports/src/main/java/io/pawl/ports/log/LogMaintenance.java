// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.LogPosition;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/// Shrinks and checks one member's entries and snapshots, while that member keeps running.
public interface LogMaintenance {
  /// Writes a snapshot of every entry applied so far, and then deletes the files that the snapshot
  /// replaces. The last log file that the snapshot covers may remain. Fails with `LOG_NOT_PURGED`
  /// if earlier ones remain too.
  ///
  /// After a restart has interrupted a purge, this method may have to append an entry first, and
  /// fails with `NO_LEADER` without a quorum.
  CompletableFuture<LogPosition> takeSnapshot();

  /// Replaces all of this member's entries and snapshots with one new snapshot, and makes its store
  /// durable. Blocks until the old files are gone. Requires a quorum. On the leader, it also
  /// commits the configuration again, under the newest key.
  void compact();

  /// How much disk space the next snapshot can take, together with the rows that the store writes
  /// out at the same time. It is lowest just after a snapshot. Never blocks.
  long nextSnapshotBytes();

  /// The size of the entries that were applied after the latest snapshot. Never blocks.
  long bytesAfterSnapshot();

  /// The disk space of all snapshots but the latest: one that is being written, and older ones,
  /// which are deleted before the next is written. Reads the sizes of their files.
  long extraSnapshotBytes();

  /// Rereads this member's entries, vote, configuration and latest snapshot, while it keeps
  /// running. Startup authenticates only the start of the snapshot, so call this soon after it.
  ///
  /// @param pace receives the number of bytes of each read. It may block, or throw to end the scrub
  /// @throws Fault if a file is damaged, or `LOG_FAILED` if one cannot be read
  void scrub(IntConsumer pace);

  /// Whether this member needs a key in order to restart: for its stored entries, its configuration
  /// or its latest snapshot. Blocks while it reads them.
  boolean needsKey(DekId key);
}
