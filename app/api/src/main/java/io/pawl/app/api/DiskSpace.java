// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.api;

/**
 * The space on a member's data disk, in bytes.
 *
 * @param reserve the free space below which the cluster accepts only purges and revocations
 */
public record DiskSpace(long free, long reserve) {

  /** The free space that even purges, snapshots and backups must leave. */
  public long floor() {
    return reserve / 2;
  }

  public boolean isBelowReserve() {
    return free < reserve;
  }

  public boolean isBelowFloor() {
    return free < floor();
  }
}
