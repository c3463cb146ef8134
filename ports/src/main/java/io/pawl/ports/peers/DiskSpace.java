// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import com.google.common.math.LongMath;

/// The free space on a member's data disk, and the thresholds that derive from its reserve, in
/// bytes. The more important an activity is, the less free space it must leave:
///
/// ```
/// backups to a file, erasures     margin()     3/2 of the reserve
/// writes                          reserve()
/// removals, downloaded backups    floor()      1/2
/// compactions                     logBytes()   1/16
/// ```
///
/// @param reserve the least free space with which the cluster accepts writes
public record DiskSpace(long free, long reserve) {

  /// The free space that even removals and downloaded backups must leave.
  public long floor() {
    return reserve / 2;
  }

  /// The most that one flush of the store may write.
  public long flushBytes() {
    return reserve / 4;
  }

  /// The free space that even a compaction leaves for the log, because a member halts if it cannot
  /// append.
  public long logBytes() {
    return reserve / 16;
  }

  /// The free space that backups to a file and erasures must leave, so that they never stop writes.
  public long margin() {
    return LongMath.saturatedAdd(reserve, floor());
  }

  public boolean isBelowReserve() {
    return free < reserve;
  }
}
