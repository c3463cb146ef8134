// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.fault.StoreError;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;

/// Decides whether a member has the disk space for an *erasure*, which replaces its files in order
/// to destroy old keys. It needs room for all of these at once:
///
/// - The [margin][DiskSpace#margin] that keeps the application's writes from being refused.
/// - Its next snapshot.
/// - A copy of its store. An erasure makes such a copy, and so may an engine's own compaction, at
///   any time.
public record DiskBudget(String node, DiskSpace disk, long nextSnapshotBytes) {
  static DiskBudget of(MemberStatus status) {
    return new DiskBudget(status.member().node(), status.disk(), status.nextSnapshotBytes());
  }

  /// The free space beyond the margin, the snapshot and the copy of the store. If it is negative,
  /// the erasure must pause.
  public long spareBytes() {
    return spareAfterSnapshot() - storeBytesFor(nextSnapshotBytes);
  }

  /// Estimates a new store's size, which exceeds that of a snapshot because of the padding of its
  /// pages and the engine's overhead.
  public static long storeBytesFor(long snapshotBytes) {
    return snapshotBytes * 3 / 2;
  }

  /// Whether there is room for the margin and the snapshot. If an erasure is paused, taking that
  /// snapshot may free enough of the log for it to continue.
  public boolean fitsSnapshot() {
    return spareAfterSnapshot() >= 0;
  }

  private long spareAfterSnapshot() {
    return disk.free() - disk.margin() - nextSnapshotBytes;
  }

  /// Throws `DISK_SPACE_LOW` unless an erasure may run.
  public void requireRoomForErasure() {
    if (spareBytes() < 0) {
      throw StoreError.DISK_SPACE_LOW.fault(describeShortage());
    }
  }

  /// Throws `DISK_SPACE_LOW` unless a snapshot fits. That is enough for a compaction, and for
  /// continuing a copy that has already begun. The fault reports what a whole erasure lacks,
  /// because one that has failed needs all of that space to start again.
  public void requireRoomForSnapshot() {
    if (!fitsSnapshot()) {
      throw StoreError.DISK_SPACE_LOW.fault(describeShortage());
    }
  }

  /// Says how much more space an erasure needs.
  public String describeShortage() {
    // Whole MiB, so that the warning does not change with every write.
    long mebibytes = Math.ceilDiv(-spareBytes(), 1 << 20);
    return "The work on old keys is paused, because %s needs at least %s MiB more free disk space."
        .formatted(node, mebibytes);
  }
}
