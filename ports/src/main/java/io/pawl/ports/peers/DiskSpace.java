// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import com.google.common.math.LongMath;

/// The space on a member's data disk, in bytes.
///
/// @param reserve the least free space with which the cluster accepts writes
public record DiskSpace(long free, long reserve) {

  /// The free space that even removals and an operator's backups must leave.
  public long floor() {
    return reserve / 2;
  }

  /// The most that one flush of the store may write.
  public long flushBytes() {
    return reserve / 4;
  }

  /// The free space that even a compaction leaves, because the member halts if its log is full.
  public long logBytes() {
    return reserve / 16;
  }

  /// The free space that unattended backups must leave, so that they never stop writes.
  public long margin() {
    return LongMath.saturatedAdd(reserve, floor());
  }

  public boolean isBelowReserve() {
    return free < reserve;
  }
}
