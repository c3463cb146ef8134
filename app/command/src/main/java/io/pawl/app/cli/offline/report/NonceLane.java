// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.List;
import java.util.Optional;

/// The nonces of one slot under one raft key, as far as the log shows them.
///
/// A nonce is `slot | epoch | counter`. The registry grants a slot to one node and each of its
/// epochs to one process, and that process counts upward. `pawl check-nonces` verifies the result.
///
/// All lanes together have at most [#MAX_EPOCHS] epochs: the last ones to appear in the log.
///
/// @param slot four hexadecimal digits
/// @param name the node whose name hashes to the slot, if the log names such a member
/// @param epochs in ascending order
public record NonceLane(long key, String slot, Optional<String> name, List<Epoch> epochs) {
  public static final int MAX_EPOCHS = 256;

  /// One process's share of a lane.
  ///
  /// @param registeredAt the index of the first entry that asks for the epoch, if the log has it
  /// @param used empty if the log has no ciphertext of this epoch
  public record Epoch(int epoch, Optional<Long> registeredAt, Optional<Use> used) {}

  /// The ciphertexts of an epoch, and the first and the last entry that has one.
  public record Use(
      long count, long lowestCounter, long highestCounter, long firstIndex, long lastIndex) {}
}
