// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.OrderedBytes;
import io.pawl.ports.AuditLog;
import io.pawl.ports.Entropy;
import io.pawl.ports.Metrics;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.Scheduler;
import java.util.Optional;

/**
 * What the pipeline runs on.
 *
 * @param log empty while this node belongs to no cluster
 * @param state what this member has applied
 */
public record Environment(
    Optional<ReplicatedLog> log,
    OrderedBytes state,
    Authenticator authenticator,
    AuditLog auditLog,
    Metrics metrics,
    Scheduler scheduler,
    Entropy entropy) {

  /** The same environment on a member of a cluster. */
  public Environment with(ReplicatedLog memberLog, OrderedBytes memberState) {
    return new Environment(
        Optional.of(memberLog), memberState, authenticator, auditLog, metrics, scheduler, entropy);
  }
}
