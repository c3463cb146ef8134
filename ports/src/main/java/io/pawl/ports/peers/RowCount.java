// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

/**
 * The rows in a member's store, each of which takes some of its heap.
 *
 * <p>The limit applies to the rows that clients can remove, so that every purge makes room. The
 * heap can hold 44% more rows than the limit, and rows of every kind share this headroom.
 *
 * <p>Writes stop when {@code count} reaches the limit, or when the total of all rows exceeds the
 * limit by 25%. A restore may raise the total to 30% above the limit. Credentials are issued up to
 * 35% above it, so that clients can still authenticate after any restore. The rest of the headroom
 * is for proposals in flight, and for the results of purges and revocations.
 *
 * @param count the rows of data and credentials
 * @param limit the count from which the cluster refuses writes
 * @param overhead all other rows, mostly the results and changes of recent writes
 */
public record RowCount(long count, long limit, long overhead) {
  // Consecutive shares of the headroom, as percentages of the limit.
  private static final int OVERHEAD_PERCENT = 25;
  private static final int RESTORE_PERCENT = 5;
  private static final int CREDENTIAL_PERCENT = 5;

  public long total() {
    return count + overhead;
  }

  public boolean hasRoomForWrites() {
    return roomForWrites() > 0;
  }

  /** How many rows can be added before writes stop. Negative if there are already too many. */
  public long roomForWrites() {
    return Math.min(limit - count, maxTotal(0) - total());
  }

  /**
   * The most rows that may exist after a restore. This is above the total at which writes stop, so
   * that the backup of a full store can be restored.
   */
  public long maxTotalAfterRestore() {
    return maxTotal(RESTORE_PERCENT);
  }

  /** Whether credentials can still be issued and renewed, which continues after writes stop. */
  public boolean hasRoomForCredentials() {
    return total() < maxTotal(RESTORE_PERCENT + CREDENTIAL_PERCENT);
  }

  private long maxTotal(int extraPercent) {
    return limit + limit * (OVERHEAD_PERCENT + extraPercent) / 100;
  }
}
