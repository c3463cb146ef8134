// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.Member;
import io.pawl.ports.testkit.InMemoryCluster;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The running processes of three members. Observes everything that they propose. */
final class SimulatedCluster {
  private static final Map<Sentinel, Event> REFUSALS =
      Map.of(
          LogError.NO_LEADER, Event.PROPOSAL_WITHOUT_LEADER,
          CoreError.AUTHORIZATION_STALE, Event.STALE_AUTHORIZATION_REJECTED,
          CoreError.KEY_REPLACED, Event.STALE_KEY_REJECTED,
          CoreError.WRITER_CLONED, Event.CLONE_REJECTED);

  private static final List<Member> MEMBERS =
      Stream.of("n1", "n2", "n3").map(name -> new Member(name + "-1", name, name)).toList();

  private final World world;
  private final InMemoryCluster consensus;
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final List<NonceUse> nonces = new ArrayList<>();

  private long acknowledgedRevision;

  /** Leaves out the salt, which would hide a failure of the writer registry. */
  private record NonceUse(DekId key, Nonce nonce) {}

  SimulatedCluster(World world) {
    this.world = world;
    this.consensus = new InMemoryCluster(world.time(), world.random(), MEMBERS);
  }

  /** Starts all members and generates the first keys. */
  void bootstrap() {
    MEMBERS.forEach(member -> start(member, new InMemoryStore()));
    SimulatedProcess first = processes.get(0);
    world.time().runUntil(() -> first.log().leader().isPresent());
    world.time().await(first.member().bootstrap()).orThrow();
  }

  SimulatedProcess start(Member member, InMemoryStore store) {
    SimulatedProcess process = new SimulatedProcess(world, consensus, member, store);
    process.log().setObserver((proposal, result) -> observe(process, proposal, result));
    processes.add(process);
    return process;
  }

  void crash(SimulatedProcess process) {
    processes.remove(process);
    process.crash();
  }

  void deposeLeader() {
    consensus.deposeLeader();
  }

  List<SimulatedProcess> processes() {
    return List.copyOf(processes);
  }

  /** Covers every ciphertext that left a process, even if it was never committed. */
  void checkNoncesAreUnique() {
    assertThat(nonces)
        .isNotEmpty()
        .filteredOn(use -> nonces.indexOf(use) != nonces.lastIndexOf(use))
        .as("Nonces that were used twice")
        .isEmpty();
  }

  private void observe(
      SimulatedProcess process, Proposal proposal, CompletableFuture<Result> response) {
    for (BoundEnvelope carried : proposal.command().envelopes()) {
      Envelope envelope = Envelope.decode(carried.envelope()).orElseThrow();
      nonces.add(new NonceUse(envelope.dek(), envelope.nonce()));
    }
    String attempt =
        process + " " + proposal.command().getClass().getSimpleName() + " " + proposal.id();
    long revisionBefore = acknowledgedRevision;
    response.thenAccept(result -> record(attempt + " -> " + result, result, revisionBefore));
  }

  private void record(String detail, Result result, long revisionBefore) {
    if (result instanceof Result.Done done) {
      acknowledgedRevision = Math.max(acknowledgedRevision, done.revision());
      boolean isReplay = done.revision() <= revisionBefore;
      world.record(isReplay ? Event.PROPOSAL_DEDUPLICATED : Event.PROPOSAL_APPLIED, detail);
    } else if (result instanceof Result.Refused refused) {
      world.record(REFUSALS.getOrDefault(refused.sentinel(), Event.PROPOSAL_REFUSED), detail);
    } else {
      world.record(Event.PROPOSAL_IN_DOUBT, detail);
    }
  }
}
