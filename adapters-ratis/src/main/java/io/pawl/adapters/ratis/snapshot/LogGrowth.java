// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import java.util.concurrent.atomic.AtomicLong;

/// Estimates how far the log has grown beyond the snapshots, from the sizes of the entries that are
/// applied. Thread-safe.
///
/// There are two figures, because the [Snapshotter] first writes a snapshot, and may report it to
/// Ratis much later. Only the report lets Ratis purge the log.
final class LogGrowth {
  private final AtomicLong unpurgedBytes = new AtomicLong();
  private final AtomicLong uncoveredBytes = new AtomicLong();

  /// Starts both figures at the size of the log from before a restart.
  void startAt(long bytes) {
    unpurgedBytes.set(bytes);
    uncoveredBytes.set(bytes);
  }

  void add(int entryBytes) {
    unpurgedBytes.addAndGet(entryBytes);
    uncoveredBytes.addAndGet(entryBytes);
  }

  /// The size of the entries since a snapshot was last reported. It decides when the next is due.
  long unpurgedBytes() {
    return unpurgedBytes.get();
  }

  void onSnapshotReported() {
    unpurgedBytes.set(0);
  }

  /// The size of the entries that the last snapshot written here lacks, including those that were
  /// applied while it was written. It predicts the size of the next one.
  long uncoveredBytes() {
    return uncoveredBytes.get();
  }

  /// @param coveredBytes what [#uncoveredBytes] returned when the snapshot was started
  void onSnapshotWritten(long coveredBytes) {
    uncoveredBytes.addAndGet(-coveredBytes);
  }
}
