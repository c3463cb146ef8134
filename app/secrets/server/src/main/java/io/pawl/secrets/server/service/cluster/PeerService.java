// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.core.internal.node.routes.PeerCall;
import io.pawl.core.internal.node.routes.PeerCall.Trait;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.concurrent.CompletableFuture;

/** Authorizes and audits the core's routes between members. */
public final class PeerService {
  private final LocalNode node;
  private final SingleFlight<Record> surveys = new SingleFlight<>();

  public PeerService(LocalNode node) {
    this.node = node;
  }

  /** Returns the operation for a request. Its result is the body of the response. */
  public Operation<Record> respond(PeerRoute route, HttpInput request) {
    PeerCall call = route.parse(request, node);
    Operation<Record> operation =
        operation(route, call)
            .withResources(call.sender().map(PeerCall.Sender::auditedAs).stream().toList());
    if (call.is(Trait.ROUTINE)) {
      operation = operation.auditOnlyIfDenied();
    }
    if (call.is(Trait.PRECEDES_JOIN)) {
      operation = operation.trustingOwnClock();
    }
    // A node in standby has no state against which to verify a client's token.
    if (call.is(Trait.MONITORING) && node.serving().isEmpty()) {
      operation = operation.certificateOnly();
    }
    return operation;
  }

  private Operation<Record> operation(PeerRoute route, PeerCall call) {
    String name = call.name();
    Permission permission = permission(call);
    Operation.Body<Context.Read, Record> body =
        context -> context.resume(run(route, call, context));
    return switch (route.needs()) {
      case NOTHING, MEMBER ->
          route.writes()
              ? Operation.localWrite(name, permission, body::run)
              : Operation.localRead(name, permission, body);
      case READ_BARRIER ->
          route.writes()
              ? Operation.readThenWrite(name, permission, body::run)
              : Operation.read(name, permission, body);
    };
  }

  private static Permission permission(PeerCall call) {
    if (call.sender().isPresent()) {
      return new Permission.Join(call.sender().get().node());
    }
    return call.is(Trait.MONITORING) ? Permission.AUTHENTICATED : Permission.MEMBER;
  }

  /**
   * Clients share a survey, so that they cannot multiply the load on the other members. Everyone
   * else gets a fresh one, because a recovery relies on it.
   */
  private CompletableFuture<Record> run(PeerRoute route, PeerCall call, Context.Read context) {
    return route == PeerRoute.MEMBERS && context.principal().kind() == Principal.Kind.CLIENT
        ? surveys.run(() -> call.work().run(context))
        : call.work().run(context);
  }
}
