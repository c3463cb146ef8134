// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import io.pawl.core.internal.node.routes.OperatorRoute;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.domain.fault.Fault;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.service.cluster.InitService;
import io.pawl.secrets.server.service.cluster.OperatorService;
import io.pawl.secrets.server.service.cluster.PeerService;
import io.pawl.secrets.server.service.cluster.StandbyService;
import java.util.List;

/** Assembles the routes of Pawl's own API. Its errors are problem documents. */
public final class NativeApi {
  private NativeApi() {}

  /** The API of a member of a cluster, to which the server and its features add their routes. */
  public static Routes ofMember(PeerService peers, OperatorService operators) {
    Routes routes = new Routes(call -> true, (call, fault) -> Response.problem(fault));
    for (PeerRoute route : PeerRoute.values()) {
      routes.add(
          route.method(), route.pattern(), call -> peers.respond(route, call).map(Response::json));
    }
    for (OperatorRoute route : OperatorRoute.values()) {
      routes.add(
          route.method(),
          route.pattern(),
          call -> operators.respond(route, call).map(Response::json));
    }
    return routes;
  }

  /** The API of a node that belongs to no cluster, or whose member is suspended. */
  public static Routes ofStandby(StandbyService standby, InitService init, PeerService peers) {
    Routes routes =
        new Routes(
            call -> true,
            (call, fault) -> Response.problem(needsState(call, fault) ? standby.reason() : fault));
    new InitRoutes(init).addTo(routes);
    routes.get("/healthz", call -> Routes.probe(ClusterRoutes.readiness(List.of())));
    routes.get(
        "/readyz",
        call -> {
          String problem = OperatorWording.INSTANCE.messageOf(standby.reason());
          return Routes.probe(ClusterRoutes.readiness(List.of(problem)));
        });
    for (PeerRoute route : PeerRoute.values()) {
      if (route.needs() == PeerRoute.Needs.NOTHING) {
        routes.add(
            route.method(),
            route.pattern(),
            call ->
                route.isServedInStandby(call)
                    ? peers.respond(route, call).map(Response::json)
                    : standby.refuse());
      }
    }
    // A join has the same path as the list of members, so it would be told that its method is
    // wrong.
    routes.add(PeerRoute.JOIN.method(), PeerRoute.JOIN.pattern(), call -> standby.refuse());
    routes.otherwise(call -> standby.refuse());
    return routes;
  }

  /**
   * Whether a request was denied only because this node cannot verify its token. The client must
   * then try another member, not give up.
   */
  private static boolean needsState(Call call, Fault fault) {
    return fault.sentinel() == AccessError.TOKEN_UNKNOWN
        || (fault.sentinel() == ApiError.NOT_AUTHENTICATED
            && call.method().equals("GET")
            && call.presentsToken());
  }
}
