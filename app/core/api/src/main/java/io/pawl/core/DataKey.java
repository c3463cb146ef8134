// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.time.Instant;

/// Describes one of the cluster's data encryption keys. The key itself never leaves Pawl.
///
/// @param id is never reused
/// @param isActive whether it encrypts new data. Any other key only decrypts, except that a member
///   keeps using an old storage key until it has rewritten its store
public record DataKey(long id, Purpose purpose, boolean isActive, Instant createdAt) {

  /// What a key encrypts. Each purpose has one active key.
  public enum Purpose {
    /// The members' stores, snapshots and backups.
    STORAGE,
    /// The commits in the log. Each member encrypts its own, with nonces that it has registered.
    RAFT
  }
}
