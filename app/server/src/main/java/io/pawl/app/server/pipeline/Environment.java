// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import io.pawl.app.server.pipeline.clock.TrustedClock;
import io.pawl.app.server.ports.AuditLog;
import io.pawl.app.server.ports.Metrics;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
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
    State state,
    Authenticator authenticator,
    AuditLog auditLog,
    Metrics metrics,
    Scheduler scheduler,
    TrustedClock clock,
    Entropy entropy) {

  /** The same environment on a member of a cluster. */
  public Environment with(ReplicatedLog memberLog, State memberState) {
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
   * Makes one attempt to append a proposal. A command that needs a higher cluster version never
   * leaves this member, because an older release could not decode it.
   */
  public CompletableFuture<Result> propose(Proposal proposal) {
    return StateMachine.gate(state, proposal)
        // The cluster has reached the minimum, even if this member has yet to apply that.
        .filter(refusal -> proposal.since().isAfter(ClusterVersion.MINIMUM))
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> log.orElseThrow().propose(proposal));
  }
}
