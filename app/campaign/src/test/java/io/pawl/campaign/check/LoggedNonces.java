// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.LogReader;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.Segment;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.campaign.cluster.Machine;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that no two commands in the members' logs share a key and a nonce. It remembers what it
/// has read, because compaction soon removes those commands, and no other file has their nonces.
public final class LoggedNonces implements LogVisitor {
  private final Map<Use, Envelope> envelopes = new HashMap<>();

  /// Leaves out the salt, which would hide a failure of the writer registry.
  private record Use(DekId key, Nonce nonce) {}

  /// Reads the logs of members, which may be running. Their disks must be free of faults.
  public void check(List<Machine> members) {
    members.forEach(member -> DataFiles.list(member.data()).forEach(this::readIfSegment));
  }

  /// Fails if the checks so far have had nothing to compare.
  public void assertAnyFound() {
    assertThat(envelopes).as("The nonces in the logs").isNotEmpty();
  }

  private void readIfSegment(Path file) {
    try {
      Optional<Segment> segment = Segment.of(file);
      if (segment.isPresent()) {
        LogReader.read(segment.get(), this);
      }
    } catch (NoSuchFileException e) {
      // The member has just purged the segment, or closed and thereby renamed it.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void entry(StoredEntry entry) {
    if (entry.configuration().isPresent()) {
      return;
    }
    Bytes content = MacEnvelope.decode(entry.data()).orElseThrow().content();
    for (Proposal proposal : Commands.decodeEntry(content).orElseThrow()) {
      if (proposal.command() instanceof SealedCommand sealed) {
        add(Envelope.decode(sealed.envelope()).orElseThrow());
      }
    }
  }

  private void add(Envelope envelope) {
    Use use = new Use(envelope.dek(), envelope.nonce());
    assertThat(envelopes.computeIfAbsent(use, first -> envelope))
        .withFailMessage("A nonce was used twice: %s", use)
        .isEqualTo(envelope);
  }

  /// A running member may be in the middle of a write.
  @Override
  public void damaged(long offset, String reason) {}
}
