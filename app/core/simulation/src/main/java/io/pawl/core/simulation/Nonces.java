// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Checks that no nonce repeats. A bug in the registry rarely leads to a repeated nonce in a given
/// run, so this class also checks that each epoch is granted to one process, and that no other
/// process encrypts with it.
final class Nonces {
  private final World world;
  private final Map<Use, Envelope> firstEnvelopes = new HashMap<>();
  private final SetMultimap<Epoch, SimulatedNode> grants = HashMultimap.create();

  /// What two different envelopes must never share. It leaves out their salts, which would usually
  /// differ, and would thus hide a failure of the writer registry.
  private record Use(DekId key, Nonce nonce) {}

  private record Epoch(DekId key, NodeSlot slot, LocalEpoch epoch) {}

  Nonces(World world) {
    this.world = world;
  }

  void onGranted(SimulatedNode node, Registration registration) {
    Epoch epoch = new Epoch(registration.dek(), registration.node().slot(), registration.epoch());
    grants.put(epoch, node);
    if (grants.get(epoch).size() > 1) {
      world.fail(new AssertionError("Two processes were granted " + epoch));
    }
  }

  /// Checks an envelope that a process has encrypted. Reporting the same envelope again is
  /// harmless.
  void onEncrypted(SimulatedNode node, Bytes encoded) {
    Envelope envelope = Envelope.decode(encoded).orElseThrow();
    Nonce nonce = envelope.nonce();
    Envelope first = firstEnvelopes.putIfAbsent(new Use(envelope.dek(), nonce), envelope);
    if (first == null) {
      // Defer the check, because the process may learn of its grant just before this class does.
      Epoch epoch = new Epoch(envelope.dek(), nonce.slot(), nonce.epoch());
      world.time().schedule(Duration.ZERO, () -> requireGrant(node, epoch));
    } else if (!first.equals(envelope)) {
      world.fail(
          new AssertionError(
              "A nonce was used twice under key %s: %s.".formatted(envelope.dek(), nonce)));
    }
  }

  private void requireGrant(SimulatedNode node, Epoch epoch) {
    if (!grants.containsEntry(epoch, node)) {
      throw new AssertionError("%s has encrypted without a grant of %s".formatted(node, epoch));
    }
  }
}
