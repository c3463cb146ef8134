// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.Instant;
import java.util.List;

/**
 * Reports on a node that serves no state, because it has none or because its member is suspended.
 * Without state it cannot verify a token, so only the client certificate counts.
 */
public final class StandbyService {
  private final Standby node;
  private final SingleFlight<List<Report>> surveys = new SingleFlight<>();

  public StandbyService(Standby node) {
    this.node = node;
  }

  public Fault reason() {
    return node.refusal();
  }

  /** This node's time, which is all that a health check can learn from it. */
  public Operation<Instant> time() {
    return StatusService.probe(context -> completedFuture(Instant.ofEpochMilli(context.now())));
  }

  public Operation<MemberStatus> status() {
    return StatusService.monitor("status", context -> completedFuture(member().status()))
        .certificateOnly();
  }

  public Operation<List<Report>> members() {
    return StatusService.listMembers(surveys, () -> member().survey()).certificateOnly();
  }

  /** Refuses a request regardless of its credentials. */
  public <T> Operation<T> refuse() {
    return Operation.<T>refused(Permission.PUBLIC, node.refusal()).auditOnlyIfDenied();
  }

  private Standby.StoredMember member() {
    return node.storedMember().orElseThrow(node::refusal);
  }
}
