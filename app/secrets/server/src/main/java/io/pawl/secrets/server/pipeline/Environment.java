// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.clock.TrustedClock;
import io.pawl.domain.machine.State;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.metrics.Metrics;
import java.util.Optional;

/**
 * What the pipeline runs on.
 *
 * @param replica empty while this node belongs to no cluster
 * @param state what this member has applied
 * @param clock the time for everything that expires or is stored.
 */
public record Environment(
    Optional<Replica> replica,
    State state,
    Authenticator authenticator,
    AuditLog auditLog,
    Metrics metrics,
    Scheduler scheduler,
    TrustedClock clock,
    Entropy entropy) {

  /** The same environment on a member of a cluster. */
  public Environment with(Replica replica) {
    return new Environment(
        Optional.of(replica),
        replica.state(),
        authenticator,
        auditLog,
        metrics,
        scheduler,
        clock,
        entropy);
  }
}
