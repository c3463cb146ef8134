// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import io.pawl.ports.log.LogSettings;

/// How much log may accumulate before the next snapshot is due. Both limits grow in proportion to a
/// large snapshot, so that a write's share of the next one stays constant. They grow no faster,
/// because startup reads the whole log.
///
/// @param bytes the limit on the size of the entries since the last snapshot
/// @param entries the limit on their number
record LogLimit(long bytes, long entries) {
  private static final long MIN_BYTES = 32L << 20;
  private static final long MIN_ENTRIES = 200_000;

  /// Up to this size, the log may grow as large as the snapshot.
  private static final long SMALL_SNAPSHOT_BYTES = 256L << 20;

  // The proportions for a larger snapshot.
  private static final long SNAPSHOT_BYTES_PER_LOG_BYTE = 4;
  private static final long SNAPSHOT_BYTES_PER_ENTRY = 4096;

  /// Ratis keeps about 300 bytes in memory for each entry. This ratio gives them 20% of the heap.
  private static final long HEAP_BYTES_PER_ENTRY = 1500;

  /// This ratio gives them 30% of the heap, while a leader delays a purge for a follower.
  private static final long HEAP_BYTES_PER_RETAINED_ENTRY = 1000;

  /// Returns the limits that follow a snapshot.
  ///
  /// @param snapshotEvery a fixed limit on the entries, or [LogSettings#AUTOMATIC_SNAPSHOTS]
  static LogLimit after(long snapshotBytes, long snapshotEvery, long heapBytes) {
    long bytes =
        Math.max(
            Math.clamp(snapshotBytes, MIN_BYTES, SMALL_SNAPSHOT_BYTES),
            snapshotBytes / SNAPSHOT_BYTES_PER_LOG_BYTE);
    if (snapshotEvery != LogSettings.AUTOMATIC_SNAPSHOTS) {
      return new LogLimit(bytes, snapshotEvery);
    }
    long entries =
        Math.min(snapshotBytes / SNAPSHOT_BYTES_PER_ENTRY, heapBytes / HEAP_BYTES_PER_ENTRY);
    return new LogLimit(bytes, Math.max(MIN_ENTRIES, entries));
  }

  /// Returns the most entries that a leader keeps for a follower that lacks them.
  static long maxRetainedEntries(long heapBytes) {
    return heapBytes / HEAP_BYTES_PER_RETAINED_ENTRY;
  }
}
