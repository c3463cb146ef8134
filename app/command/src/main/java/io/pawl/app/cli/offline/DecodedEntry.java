// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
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
    if (MacEnvelope.decode(stored.data()) instanceof Decoded.Value(MacEnvelope mac)
        && Commands.decodeEntry(mac.content()) instanceof Decoded.Value(List<Proposal> decoded)) {
      return Optional.of(decoded);
    }
    return Optional.empty();
  }

  /// Whether the entry lists the cluster's members, instead of carrying commands.
  boolean isConfiguration() {
    return stored.memberIds().isPresent();
  }

  /// The [Printable] IDs of the members, if the entry is a configuration.
  Optional<List<String>> members() {
    return stored.memberIds().map(ids -> ids.stream().map(Printable::of).toList());
  }

  /// The ID of the raft key of the entry's MAC and ciphertexts, or nothing if it names no key.
  List<Long> keyIds() {
    return stored.requiredKey().map(DekId::value).stream().toList();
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
  List<Command> decrypt(LogKeys keys) {
    try {
      keys.verify(stored);
      return proposals.orElseThrow(this::undecodable).stream()
          .map(proposal -> keys.decrypt(proposal).command())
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
