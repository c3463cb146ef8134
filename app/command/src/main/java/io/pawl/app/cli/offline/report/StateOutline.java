// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The replicated state in a store or a snapshot. It lacks the effects of later log entries.
///
/// @param source the path of the store or the snapshot
/// @param isComplete false if damage hides some rows
/// @param appliedIndex the last log entry that the state includes, or 0 if damage hides that
/// @param kek the ID of the KEK that wraps the key ring, or empty if damage hides the ring
/// @param formerKeks the IDs of the KEKs that wrapped it before, newest first
/// @param keys the key ring, newest first
/// @param retiredKeys the keys that have left the ring, newest first
/// @param registry by key, newest first, and then by slot. The rows of retired keys come last
/// @param tables in the order of the tree's leaves
public record StateOutline(
    String source,
    boolean isComplete,
    long appliedIndex,
    long revision,
    Optional<String> kek,
    List<String> formerKeks,
    Bounded<Key> keys,
    Bounded<Long> retiredKeys,
    Bounded<Writer> registry,
    Bounded<Table> tables) {

  /// A key in the ring.
  ///
  /// @param purpose `storage` or `raft`
  /// @param isActive whether it encrypts new data
  /// @param files the paths of the files that it protects
  public record Key(
      long id, String purpose, boolean isActive, Instant created, Bounded<String> files) {}

  /// A row of the writer registry: the owner of a slot, and the epochs that it was granted.
  ///
  /// @param slot four hexadecimal digits
  /// @param nodeId the hash of the owner's name, as 16 hexadecimal digits
  /// @param name the owner's name, if the log names a member with that hash
  public record Writer(
      long key, String slot, String nodeId, Optional<String> name, int firstEpoch, int lastEpoch) {}

  /// A table, and the total size of its keys and values.
  ///
  /// @param name starts with `!` for one of Pawl's own tables, such as `!result`
  public record Table(String name, long rows, long bytes) {}
}
