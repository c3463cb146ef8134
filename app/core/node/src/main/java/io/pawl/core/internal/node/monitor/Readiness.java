// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.fault.Advice;
import io.pawl.domain.fault.Wording;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.Extension;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Tells why a running member cannot serve requests. Unauthenticated clients can see the reasons.
 */
public record Readiness(
    Replica replica,
    Supplier<Optional<String>> certificateProblem,
    Supplier<Optional<String>> otherProblem,
    Wording wording) {
  /** How many committed entries a member may have left to apply, and still be ready. */
  private static final long MAX_LAG = 1000;

  private static final String NO_QUORUM = "This member cannot catch up with a quorum.";

  /**
   * Like {@link #known}. If no problem is known, a read barrier confirms that the member can reach
   * a quorum and keeps up with it.
   */
  public CompletableFuture<List<String>> confirmed() {
    List<String> problems = known();
    return problems.isEmpty()
        ? replica
            .consensus()
            .log()
            .readBarrier()
            .thenApply(isCurrent -> isCurrent ? problems : List.of(NO_QUORUM))
        : completedFuture(problems);
  }

  /** The problems that the member knows of without contacting another. */
  List<String> known() {
    // Use the stored state, because probes must respond while a snapshot is being installed.
    State state = replica.storage().storedState();
    MemberStatus status = replica.consensus().cluster().self().get();
    ReplicatedLog.Status log = status.log();
    List<String> problems = new ArrayList<>();
    certificateProblem.get().ifPresent(problems::add);
    status.notReadyReason().ifPresent(problems::add);
    Extension.of(state.slices()).outage(state).ifPresent(outage -> problems.add(outage.detail()));
    otherProblem.get().ifPresent(problems::add);
    if (status.leader().isEmpty()) {
      problems.add(wording.append("No leader is known.", Advice.LIST_MEMBERS));
    }
    if (status.notReadyReason().isEmpty()) {
      // Report these only if no other problem, such as loading a snapshot, may explain them.
      missingKey(state).ifPresent(problems::add);
    }
    if (log.applied() + MAX_LAG < log.committed()) {
      problems.add("Applied %s of %s log entries.".formatted(log.applied(), log.committed()));
    }
    if (!problems.isEmpty()) {
      // A certificate warning does not by itself make a member unready, but may explain its other
      // problems.
      status.certificate().flatMap(MemberStatus.Certificate::warning).ifPresent(problems::add);
    }
    return problems;
  }

  private Optional<String> missingKey(State state) {
    Optional<DekId> storageKey = KeyTable.activeStorageKey(state);
    if (storageKey.isEmpty()) {
      return Optional.of("The cluster has no keys yet.");
    }
    // A process that exits soon after it is ready would otherwise never see the key rotated.
    if (replica.keys().sessions().isExhausted(storageKey.get(), state)) {
      return Optional.of(
          "This member has no epoch left under the storage key, and is waiting for the leader to rotate that key.");
    }
    return replica.keys().raftCipher().canSeal()
        ? Optional.empty()
        : Optional.of("This member cannot encrypt log entries yet.");
  }
}
