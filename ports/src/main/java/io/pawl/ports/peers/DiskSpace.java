// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import com.google.common.math.LongMath;

/**
 * The space on a member's data disk, in bytes.
 *
 * @param reserve the free space below which the cluster accepts only removals
 */
public record DiskSpace(long free, long reserve) {

  /** The free space that even removals, snapshots and backups must leave. */
  public long floor() {
    return reserve / 2;
  }

  /** The free space that unattended backups must leave, so that they never stop writes. */
  public long margin() {
    return LongMath.saturatedAdd(reserve, floor());
  }

  public boolean isBelowReserve() {
    return free < reserve;
  }

  public boolean isBelowFloor() {
    return free < floor();
  }
}
