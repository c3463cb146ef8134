// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.capacity;

import com.google.common.math.LongMath;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import java.math.RoundingMode;

/**
 * The free disk space that a member keeps, so that an application can always get out of a full disk
 * by removing rows and compacting.
 *
 * <p>Removing a row frees nothing. It takes space, for its log entry and for a new copy of its
 * page. Only a compaction frees space, and it needs room first: it writes a snapshot beside the old
 * one, and then a store beside the old one. The first step frees at least as much as it takes, so
 * room for one <em>copy</em> of the data serves both. That room is needed however small the reserve
 * is, so the thresholds rise with the data:
 *
 * <pre>
 *                        with little data     with much data
 *   writes stop below    the reserve          a copy + 1/2 of the reserve
 *   removals stop below  1/2 of the reserve   a copy + 1/4 of the reserve
 * </pre>
 *
 * <p>A flush of the store writes at most the last quarter, so a compaction still fits after the
 * last removal. It leaves no log and no garbage, and hence at least the space that was free at the
 * last write. Removals can then continue, and each round leaves more room for the next.
 *
 * <p>Another program can take so much that not even a snapshot fits. Refusing early would then
 * protect nothing, so only the reserve applies.
 *
 * @param nextSnapshotBytes see {@link MemberStatus}
 */
public record Headroom(DiskSpace disk, long nextSnapshotBytes) {
  public static Headroom of(MemberStatus status) {
    return new Headroom(status.disk(), status.nextSnapshotBytes());
  }

  /** The most that a new store takes. Padding adds up to a quarter to a row of about 2 KiB. */
  long copyBytes() {
    return nextSnapshotBytes + nextSnapshotBytes / 3;
  }

  /** The free space with which this member lets the cluster accept writes. */
  long bytesForWrites() {
    return Math.max(disk.reserve(), copyBytes() + disk.floor());
  }

  boolean admitsWrites() {
    return !disk.isBelowReserve() && keepsRoom(bytesForWrites());
  }

  boolean admitsRemovals() {
    return !disk.isBelowFloor() && keepsRoom(copyBytes() + disk.flushBytes());
  }

  private boolean keepsRoom(long bytes) {
    boolean isLostAlready = disk.free() < nextSnapshotBytes;
    return isLostAlready || disk.free() >= bytes;
  }

  /** Whether less than another reserve is left before writes stop. */
  public boolean isLow() {
    return disk.free() - disk.reserve() < bytesForWrites();
  }

  /** How much more space lets writes continue. */
  long missingMebibytes() {
    return mebibytes(bytesForWrites() - disk.free());
  }

  /**
   * How much more space a node without data needs in order to store a snapshot of this size, fill
   * its store, and still have half a reserve to spare before it stops writes. It is not positive if
   * the node has enough.
   */
  public long missingMebibytesToJoin() {
    long freeAfterJoin = disk.free() - nextSnapshotBytes - copyBytes();
    return mebibytes(bytesForWrites() + disk.floor() - freeAfterJoin);
  }

  private static long mebibytes(long bytes) {
    return LongMath.divide(bytes, 1 << 20, RoundingMode.CEILING);
  }
}
