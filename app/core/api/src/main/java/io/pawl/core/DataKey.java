// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.time.Instant;

/**
 * Describes one of the cluster's data encryption keys. The key itself never leaves Pawl.
 *
 * @param id is never reused
 * @param isActive whether it encrypts new data. Any other key only decrypts
 * @param rows how many stored rows are encrypted under it. Always 0 for a raft key
 */
public record DataKey(long id, Purpose purpose, boolean isActive, Instant createdAt, long rows) {

  /** What a key encrypts. Each purpose has one active key. */
  public enum Purpose {
    /** The values of rows. */
    STORAGE,
    /** The log, snapshots and backups. */
    RAFT
  }
}
