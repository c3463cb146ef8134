// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import com.google.common.math.LongMath;
import com.google.common.primitives.Longs;
import io.pawl.domain.machine.Priority;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import java.math.RoundingMode;

/// The free disk space that a member keeps, so that an application can always get out of a full
/// disk by removing rows and compacting.
///
/// Removing a row frees nothing. It takes space, for its log entry and for a new copy of its page.
/// Only a compaction frees space, and it needs room first: it writes a snapshot beside the old one,
/// and then a store beside the old one. The first step frees at least as much as it takes, so room
/// for one *copy* of the data serves both. That room is needed however small the configured
/// [reserve][DiskSpace#reserve] is, so each threshold is the larger of two values:
///
/// ```
///                        with little data     with much data
///   writes stop below    the reserve          a copy + 1/2 of the reserve
///   removals stop below  1/2 of the reserve   a copy + 1/4 of the reserve
/// ```
///
/// The quarter of the reserve that even removals leave is for flushing them to the store, so that a
/// compaction still fits afterwards. The compaction leaves no log and no garbage, and hence at
/// least the space that was free at the last write. Removals can then continue, and each round
/// leaves more room for the next.
///
/// The size of a copy is an estimate, which assumes that every entry since the last snapshot has
/// added rows. Overwrites would therefore stop writes although the data does not grow, unless the
/// member [takes a snapshot][#callsForSnapshot] in time.
///
/// Another program can take so much that not even a snapshot fits. Refusing early would then
/// protect nothing, so only the reserve applies. This is the one case in which less free space
/// admits more.
///
/// @param nextSnapshotBytes the estimated size of the member's next snapshot
public record Headroom(DiskSpace disk, long nextSnapshotBytes) {
  /// The smallest default reserve. It allows for bursts of writes by an engine or a snapshot.
  private static final long MIN_DEFAULT_RESERVE = 512L << 20;

  private static final long MAX_DEFAULT_RESERVE = 4L << 30;

  /// About how much room for writes a byte of the log uses. It takes one byte of the disk, and adds
  /// almost three to the estimate of a copy.
  private static final long ROOM_PER_LOG_BYTE = 4;

  /// A twentieth of the disk, between 512 MiB and 4 GiB, but at most half of a small disk.
  public static long defaultReserve(long diskBytes) {
    return Math.min(
        diskBytes / 2,
        Longs.constrainToRange(diskBytes / 20, MIN_DEFAULT_RESERVE, MAX_DEFAULT_RESERVE));
  }

  public static Headroom of(MemberStatus status) {
    return new Headroom(status.disk(), status.nextSnapshotBytes());
  }

  /// The most that a copy of the data takes as a new store, which is a third more than a snapshot.
  /// That allows for padding, which adds up to a quarter to a row of about 2 KiB.
  long copyBytes() {
    return nextSnapshotBytes + nextSnapshotBytes / 3;
  }

  /// The free space below which writes stop, provided that a snapshot fits.
  long bytesForWrites() {
    return Math.max(disk.reserve(), copyBytes() + disk.floor());
  }

  boolean admitsWrites() {
    return spareBytes(Priority.ROUTINE) >= 0;
  }

  boolean admitsRemovals() {
    return spareBytes(Priority.REMOVAL) >= 0;
  }

  /// How far the free space is above the threshold for a priority. It is negative below that.
  long spareBytes(Priority priority) {
    boolean isRemoval = priority == Priority.REMOVAL;
    long withLittleData = isRemoval ? disk.floor() : disk.reserve();
    long withMuchData = fitsSnapshot() ? copyBytes() + withLittleData / 2 : 0;
    return disk.free() - Math.max(withLittleData, withMuchData);
  }

  private boolean fitsSnapshot() {
    return disk.free() >= nextSnapshotBytes;
  }

  /// Whether a log of this size has used about half of the room for writes that the last snapshot
  /// left. A short log is never worth a snapshot.
  boolean callsForSnapshot(long logBytes) {
    long roomForWrites = disk.free() - bytesForWrites();
    boolean isShort = logBytes <= disk.reserve() / 16;
    boolean hasUsedHalf = roomForWrites < ROOM_PER_LOG_BYTE * logBytes;
    return !isShort && hasUsedHalf && fitsSnapshot();
  }

  /// Whether less than another reserve is left before writes stop.
  public boolean isLow() {
    return disk.free() - disk.reserve() < bytesForWrites();
  }

  /// The most that a flush may write. An engine can take three times the size of scattered pages,
  /// so on a low disk, this is small enough for such a flush to fit in a quarter of the reserve.
  long flushLimit() {
    return isLow() ? disk.reserve() / 16 : Long.MAX_VALUE;
  }

  /// How much more space lets writes continue.
  long missingMebibytes() {
    return mebibytes(bytesForWrites() - disk.free());
  }

  /// How much more space a node without data needs in order to store a snapshot of this size, fill
  /// its store, and still have half a reserve to spare before it stops writes. It is not positive
  /// if the node has enough.
  public long missingMebibytesToJoin() {
    long freeAfterJoin = disk.free() - nextSnapshotBytes - copyBytes();
    return mebibytes(bytesForWrites() + disk.floor() - freeAfterJoin);
  }

  private static long mebibytes(long bytes) {
    return LongMath.divide(bytes, 1 << 20, RoundingMode.CEILING);
  }
}
