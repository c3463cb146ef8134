// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The structure of a Raft log, which is not encrypted.
///
/// @param entries the number of readable entries
/// @param members the IDs in the latest configuration
/// @param spans all readable entries, in order. Each span is a single entry, unless there are more
///   than [#MAX_SPANS]. Then all but the last have the same number of entries
/// @param events the latest changes to the membership, the keys and the registry, oldest first
public record LogOutline(
    long entries, Bounded<String> members, List<Span> spans, Bounded<Event> events) {
  public static final int MAX_SPANS = 100;

  /// What an entry can carry. One entry may batch several commands.
  public enum Kind {
    /// The membership, which every new leader appends.
    CONFIGURATION,
    /// A commit or a claim. Only the KEK tells them apart.
    ENCRYPTED,
    /// A process asks for an epoch.
    REGISTER,
    BOOTSTRAP,
    ROTATE,
    RETIRE,
    SCHEDULE_ROTATION,
    REPLACE_KEK,
    RELEASE_KEK,
    UPGRADE,
    EXPIRE_RESULTS,
    NOOP,
    /// An entry whose checksum is right, but whose content cannot be decoded.
    MALFORMED
  }

  /// Neighboring entries.
  ///
  /// @param entries fewer than the indexes suggest, if some are damaged
  /// @param bytes the size of the entries
  /// @param keys the raft keys of their MACs and their ciphertexts, in the order of first use
  /// @param commands how many there are of each kind
  /// @param writers the processes that wrote the encrypted commands, in the order of their first
  ///   ones. There are at most [#MAX_WRITERS], so they may not account for all of those commands
  public record Span(
      long firstIndex,
      long lastIndex,
      long firstTerm,
      long lastTerm,
      long entries,
      long bytes,
      List<Long> keys,
      Map<Kind, Long> commands,
      List<Writes> writers) {
    public static final int MAX_WRITERS = 16;
  }

  /// The encrypted commands of one process under one key. Their nonces are `slot | epoch |
  /// counter`.
  ///
  /// @param slot four hexadecimal digits
  /// @param name the node whose name hashes to the slot, if the log names such a member
  /// @param count the number of ciphertexts, including those that a retry has repeated
  /// @param bytes the exact length of their plaintexts, in total
  public record Writes(
      long key,
      String slot,
      Optional<String> name,
      int epoch,
      long lowestCounter,
      long highestCounter,
      long count,
      long bytes) {}

  /// An unencrypted command. The log does not record whether it was accepted.
  ///
  /// @param description such as `add raft key 4`
  public record Event(long index, Kind kind, String description) {}
}
