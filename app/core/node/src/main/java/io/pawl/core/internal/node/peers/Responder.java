// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import io.pawl.core.internal.node.routes.PeerCall;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.node.routes.RouteContext;
import io.pawl.core.internal.protocol.HttpInput;
import java.util.function.Consumer;

/// Serves a [PeerRoute] on a thread that may block.
final class Responder {
  private Responder() {}

  /// Returns the body of the response, or throws the refusal.
  ///
  /// @param accessCheck throws unless the sender may make the call
  static Record respond(
      RouteContext node, PeerRoute route, HttpInput request, Consumer<PeerCall> accessCheck) {
    PeerCall call = route.parse(request, node);
    accessCheck.accept(call);
    if (!route.isServedInStandby(request)) {
      node.requireServing();
    }
    if (route.needs() == PeerRoute.Needs.READ_BARRIER) {
      node.requireServing().consensus().catchUp().join();
    }
    return call.work().get().join();
  }
}
