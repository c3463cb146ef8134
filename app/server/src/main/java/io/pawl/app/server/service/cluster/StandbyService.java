// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.replica.jobs.SingleFlight;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reports on a node that serves no state, because it has none or because its member is suspended.
 * Without state it cannot verify a token, so only the client certificate counts.
 */
public final class StandbyService {
  private final Supplier<Fault> reason;
  private final Supplier<Optional<StoredMember>> stored;
  private final SingleFlight<List<Report>> surveys = new SingleFlight<>();

  /** A member that is not running, as found in the data directory. */
  public interface StoredMember {
    MemberStatus status();

    /**
     * Asks the other members for their status. Fails with {@code ALREADY_RECOVERED} if they have
     * moved on to a new cluster, because they would otherwise appear to be down.
     */
    CompletableFuture<List<Report>> survey();
  }

  /**
   * Creates the service.
   *
   * @param reason why the node refuses requests. Anyone may read it
   */
  public StandbyService(Supplier<Fault> reason, Supplier<Optional<StoredMember>> stored) {
    this.reason = reason;
    this.stored = stored;
  }

  public Supplier<Fault> reason() {
    return reason;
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
    return Operation.<T>refused(Permission.PUBLIC, reason.get()).auditOnlyIfDenied();
  }

  private StoredMember member() {
    return stored.get().orElseThrow(reason);
  }
}
