// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

/**
 * The rows in a member's store, each of which takes some of its heap.
 *
 * <p>The limit applies to an application's rows, so that every removal makes room. The heap can
 * hold 44% more rows than the limit, and rows of every kind share this headroom. Writes stop when
 * {@code count} reaches the limit, or when the total of all rows exceeds it by 25%.
 *
 * @param count the application's rows
 * @param limit the count from which the cluster refuses writes
 * @param overhead all other rows, mostly the results of recent writes
 */
public record RowCount(long count, long limit, long overhead) {
  private static final int OVERHEAD_PERCENT = 25;

  public long total() {
    return count + overhead;
  }

  public boolean hasRoomForWrites() {
    return roomForWrites() > 0;
  }

  /** How many rows can be added before writes stop. Negative if there are already too many. */
  public long roomForWrites() {
    return Math.min(limit - count, limit + limit * OVERHEAD_PERCENT / 100 - total());
  }
}
