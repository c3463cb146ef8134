// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.List;

/// A file in a data directory.
///
/// @param keys the IDs of the keys that the file names as its protection, in ascending order: raft
///   keys for the log, and a storage key for a snapshot or a store. Empty if it names none, or was
///   not read
public record DiskFile(String path, Kind kind, long bytes, List<Long> keys) {

  /// What a file is for.
  public enum Kind {
    /// Entries with a MAC, whose commits are encrypted.
    LOG_SEGMENT,
    /// The latest membership, unencrypted but with a MAC.
    CONFIGURATION,
    /// The whole state, encrypted.
    SNAPSHOT,
    /// A file of the storage engine, which holds encrypted pages.
    STORE,
    /// Unencrypted bookkeeping, such as the member's ID, its vote, a checksum or a lock.
    METADATA,
    /// Not read: a file of another member or store, a temporary file, or not one of Pawl's.
    OTHER
  }
}
