// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.LogPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/// A snapshot of a member that is not running. Other modules use this instead of
/// [SnapshotDirectory], which implements one of Ratis' interfaces.
public record StoredSnapshot(Path file) {

  /// Lists the snapshots in the directory of a log, newest first.
  public static List<StoredSnapshot> allIn(Path groupDirectory) throws IOException {
    return new SnapshotDirectory(groupDirectory)
        .newestFirst().stream().map(StoredSnapshot::new).toList();
  }

  /// The index of the last entry that the snapshot includes, according to its name.
  public long index() {
    return SnapshotDirectory.positionOf(file).getIndex();
  }

  /// Throws `SNAPSHOT_MALFORMED` if the file has a recorded digest, and does not match it.
  ///
  /// @param progress receives the number of bytes that have been read
  public void requireUnchanged(LongConsumer progress) {
    AtomicLong done = new AtomicLong();
    if (SnapshotDigests.contradictsRecord(
        file, length -> progress.accept(done.addAndGet(length)))) {
      throw LogError.SNAPSHOT_MALFORMED.fault("%s does not match its digest.", file);
    }
  }

  /// Throws `SNAPSHOT_MALFORMED` unless the file has the name of its last entry.
  public void requireNamedAfter(LogPosition last) {
    SnapshotDirectory.requireNamedAfter(file, last);
  }
}
