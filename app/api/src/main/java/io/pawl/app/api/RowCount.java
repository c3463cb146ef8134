// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.api;

/**
 * The number of rows in a member's store, each of which takes some of its heap.
 *
 * @param limit the count from which the cluster accepts only purges and revocations
 */
public record RowCount(long count, long limit) {
  public boolean isAtLimit() {
    return count >= limit;
  }
}
