// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A log entry, decoded as far as that is possible without a key.
///
/// @param proposals not authenticated. An empty list for a configuration, and absent if the entry
///   is malformed
record DecodedEntry(Path file, StoredEntry stored, Optional<List<Proposal>> proposals) {

  static DecodedEntry of(Path file, StoredEntry stored) {
    return new DecodedEntry(file, stored, proposalsIn(stored));
  }

  private static Optional<List<Proposal>> proposalsIn(StoredEntry stored) {
    if (stored.memberIds().isPresent()) {
      return Optional.of(List.of());
    }
    return MacEnvelope.decode(stored.data()) instanceof Decoded.Value(MacEnvelope mac)
            && Commands.decodeEntry(mac.content()) instanceof Decoded.Value(List<Proposal> decoded)
        ? Optional.of(decoded)
        : Optional.empty();
  }

  /// The envelopes of the entry's commits and claims.
  List<Envelope> envelopes() {
    List<Envelope> envelopes = new ArrayList<>();
    for (Proposal proposal : proposals.orElse(List.of())) {
      if (proposal.command() instanceof SealedCommand(Bytes envelope)) {
        envelopes.add(Envelope.decode(envelope).orElseThrow());
      }
    }
    return envelopes;
  }

  /// Authenticates the entry, and returns its commands in plaintext.
  ///
  /// @throws Fault if the entry is not authentic, or its key cannot be unwrapped
  @CanIgnoreReturnValue
  List<Command> decrypt(OfflineKeys.Log keys) {
    try {
      keys.verify(stored);
      return proposals.orElseThrow(this::undecodable).stream()
          .map(proposal -> keys.open(proposal).command())
          .toList();
    } catch (Fault fault) {
      throw fault.sentinel().fault(fault, "%s: %s", file, fault.detail());
    }
  }

  private Fault undecodable() {
    return CoreError.TABLE_UNKNOWN.fault(
        "Entry %s is authentic, but this release cannot decode it.", stored.index());
  }
}
