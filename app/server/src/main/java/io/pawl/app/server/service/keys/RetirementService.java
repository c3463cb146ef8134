// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.keys;

import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.cluster.ClusterView;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.KeyTable;
import io.pawl.ports.log.Member;
import io.pawl.ports.peers.ClusterError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Retires keys. Apply checks that the replicated state does not need a key, and this service checks
 * beforehand that no member's log does (ADR 0063).
 *
 * @param sealsUnder whether this member encrypts the entries that it appends under a key
 */
public record RetirementService(ClusterView cluster, Predicate<DekId> sealsUnder) {

  public Operation<Done> retire(DekId key) {
    Command command = new KeyChange.Retire(key);
    return Operation.readThenWrite(
            "key.retire",
            Permission.OPERATOR,
            context -> {
              // A dry run, so that the state machine's refusals take precedence over KEY_IN_LOG.
              StateMachine.dryRun(context.state(), command).result().toResult().orThrow();
              // Ask twice. The first round shows that no more entries will be written under the
              // key. Only the second is sure to find one that was being replicated meanwhile.
              return context
                  .resume(requireUnused(key).thenCompose(first -> requireUnused(key)))
                  .thenCompose(second -> context.propose(command))
                  .thenApply(Result::orThrow);
            })
        .withResources(key.toString());
  }

  private CompletableFuture<?> requireUnused(DekId key) {
    return cluster.requireOfAll(ClusterError.KEY_IN_LOG, member -> objection(member, key));
  }

  private CompletableFuture<Optional<String>> objection(Member member, DekId key) {
    Optional<String> objection =
        Optional.of("%s still needs key %s.".formatted(member.node(), key));
    return cluster.peers().needsKey(member, key).thenApply(needs -> objection.filter(it -> needs));
  }

  /**
   * Whether this member's log needs a key, or may need it later.
   *
   * @param member the ID of the intended recipient
   */
  public Operation<Boolean> isNeededBy(String member, DekId key) {
    return Operation.read(
            "key.needed",
            Permission.MEMBER,
            context -> {
              var unused = cluster.requireSelf(member);
              return context.blocking(
                  () -> isNeeded(key, KeyTable.ring(context.state()).orElseThrow()));
            })
        .auditOnlyIfDenied();
  }

  /** A log never needs a storage key, because applying an entry does not decrypt its values. */
  private boolean isNeeded(DekId key, KeyRing ring) {
    return ring.find(key).filter(it -> it.purpose() == Purpose.RAFT).isPresent()
        && (!sealsUnder.test(ring.activeRaft()) || cluster.log().needsKey(key));
  }
}
