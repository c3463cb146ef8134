// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.Instant;

/** Reports on a node that serves no state, because it has none or its member is suspended. */
public final class StandbyService {
  private final Standby node;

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

  /** Refuses a request regardless of its credentials. */
  public <T> Operation<T> refuse() {
    return Operation.<T>refused(Permission.PUBLIC, node.refusal()).auditOnlyIfDenied();
  }
}
