// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.core.internal.node.routes.OperatorCall;
import io.pawl.core.internal.node.routes.OperatorRoute;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Proposer;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.util.concurrent.CompletableFuture;

/** Authorizes and audits the core's routes for operators. */
public record OperatorService(Replica replica) {

  /** Returns the operation for a request. Its result is the body of the response. */
  public Operation<Record> respond(OperatorRoute route, HttpInput request) {
    OperatorCall call = route.parse(request);
    boolean beginsRekey = route == OperatorRoute.REKEY && request.number("since").isEmpty();
    Operation.Body<Context.Write, Record> body =
        context ->
            beginsRekey
                ? requireNoRemoval(context).thenCompose(none -> call.work().run(replica, context))
                : call.work().run(replica, context);
    Operation<Record> operation =
        Operation.write(call.name(), Permission.OPERATOR, body).withResources(call.resources());
    return call.needsBarrier() ? operation.afterBarrier() : operation;
  }

  /**
   * A rekey erases only the rows that are gone when it begins. It must therefore wait for the
   * removals that clients have been told of, but that the leader carries out in the background.
   */
  private static CompletableFuture<Void> requireNoRemoval(Proposer request) {
    State state = request.state();
    return request
        .blocking(() -> MountTable.hasRemovedData(state))
        .thenAccept(
            isRemoving -> {
              if (isRemoving) {
                throw AdminError.REMOVAL_IN_PROGRESS.fault("");
              }
              if (RestoreTable.current(state).isPresent()) {
                throw AdminError.RESTORE_IN_PROGRESS.fault("");
              }
            });
  }
}
