// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.Register;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import io.pawl.ports.testkit.InMemoryLog;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Follows the log of every process. It adds what happens there to the timeline, tells [Commits]
/// what has taken effect, and has the [Invariants] and the [Nonces] checked.
final class LogMonitor {
  private final World world;
  private final Nonces nonces;
  private final Invariants invariants;
  private final Map<Purpose, DekId> activeKeys = new EnumMap<>(Purpose.class);

  LogMonitor(World world, Nonces nonces) {
    this.world = world;
    this.nonces = nonces;
    this.invariants = new Invariants(world);
  }

  InMemoryLog.Observer observerOf(SimulatedNode node) {
    return new InMemoryLog.Observer() {
      @Override
      public void proposed(Proposal proposal, CompletableFuture<Result> result) {
        // The nonce has been used, even if the command is never appended.
        if (proposal.command() instanceof SealedCommand sealed) {
          nonces.onEncrypted(node, sealed.envelope());
        }
        Proposal opened = node.replica().keys().raftCipher().open(proposal);
        result.thenAccept(it -> onResult(node, opened, it));
        node.reportProposed(opened);
      }

      @Override
      public void elected(long term) {
        recordInternal(node, () -> "leads term " + term);
      }

      @Override
      public void appended(Bytes envelope) {
        invariants.checkSingleKey(node, MacEnvelope.decode(envelope).orElseThrow());
      }

      @Override
      public void applied(Applier.Entry entry) {
        boolean isFirstToApply = !invariants.hasBeenApplied(entry.position());
        invariants.checkDeterminism(node, entry);
        if (isFirstToApply) {
          onFirstApplied(node, entry);
        }
        entry.proposals().forEach(node::reportApplied);
        entry.proposals().forEach(it -> Invariants.checkRetirement(node, it.command()));
      }

      @Override
      public void installedSnapshot(long index) {
        recordInternal(node, () -> "installs a snapshot of the entries up to " + index);
      }
    };
  }

  private void onResult(SimulatedNode node, Proposal proposal, Result result) {
    String command = Timeline.commandOf(proposal);
    switch (result) {
      case Result.Refused refused ->
          recordInternal(node, () -> command + " is refused with " + refused.sentinel());
      case Result.Unknown _ -> recordInternal(node, () -> command + " gets no response");
      case Result.Done _ -> {
        if (proposal.command() instanceof Register register) {
          nonces.onGranted(node, register.registration());
        }
      }
    }
  }

  /// Reports the effects of an entry once, although every member applies it.
  private void onFirstApplied(SimulatedNode node, Applier.Entry entry) {
    List<String> commands = Lists.transform(entry.proposals(), Timeline::commandOf);
    recordInternal(
        node, () -> "applies entry %s: %s".formatted(entry.position().index(), commands));
    entry.proposals().forEach(it -> world.commits().onApplied(it, node.replica().state()));
    KeyRing.storedIn(node.replica().state()).ifPresent(ring -> recordRotations(node, ring));
  }

  /// Shows a rotation when it takes effect, whether the application, an incident or a schedule has
  /// asked for it.
  private void recordRotations(SimulatedNode node, KeyRing ring) {
    for (Purpose purpose : Purpose.values()) {
      DekId active = ring.active(purpose).id();
      DekId previous = activeKeys.put(purpose, active);
      if (previous != null && !previous.equals(active)) {
        String key = Ascii.toLowerCase(purpose.name());
        world.timeline().record(node, Timeline.Kind.ROTATION, "rotates the %s key".formatted(key));
      }
    }
  }

  private void recordInternal(SimulatedNode node, Supplier<String> event) {
    world.timeline().recordInternal(node, event);
  }
}
