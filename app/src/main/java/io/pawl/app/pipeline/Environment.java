// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import io.pawl.ports.AuditLog;
import io.pawl.ports.Entropy;
import io.pawl.ports.Metrics;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the pipeline runs on.
 *
 * @param log empty while this node belongs to no cluster
 * @param state what this member has applied
 * @param clock the time for everything that expires or is stored.
 */
public record Environment(
    Optional<ReplicatedLog> log,
    OrderedBytes state,
    Authenticator authenticator,
    AuditLog auditLog,
    Metrics metrics,
    Scheduler scheduler,
    TrustedClock clock,
    Entropy entropy) {

  /** The same environment on a member of a cluster. */
  public Environment with(ReplicatedLog memberLog, OrderedBytes memberState) {
    return new Environment(
        Optional.of(memberLog),
        memberState,
        authenticator,
        auditLog,
        metrics,
        scheduler,
        clock,
        entropy);
  }

  /**
   * Makes one attempt to append a proposal. A gated command never leaves this member, because one
   * that runs an older release could not decode it.
   */
  public CompletableFuture<Result> propose(Proposal proposal) {
    return StateMachine.gate(new State(state), proposal)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> log.orElseThrow().propose(proposal));
  }
}
