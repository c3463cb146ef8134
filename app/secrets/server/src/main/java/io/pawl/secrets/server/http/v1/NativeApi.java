// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.service.cluster.InitService;
import io.pawl.secrets.server.service.cluster.StandbyService;
import java.util.List;

/** Assembles the routes of Pawl's own API. Its errors are problem documents. */
public final class NativeApi {
  private NativeApi() {}

  /** The API of a member of a cluster, to which the server and its features add their routes. */
  public static Routes ofMember() {
    return new Routes(call -> true, (call, fault) -> Response.problem(fault));
  }

  /** The API of a node that belongs to no cluster, or whose member is suspended. */
  public static Routes ofStandby(StandbyService standby, InitService init) {
    Routes routes =
        new Routes(
            call -> true,
            (call, fault) -> Response.problem(needsState(call, fault) ? standby.reason() : fault));
    new InitRoutes(init).addTo(routes);
    routes.get("/healthz", call -> Routes.probe(ClusterRoutes.readiness(List.of())));
    routes.get(
        "/readyz",
        call -> {
          String problem = String.valueOf(standby.reason().getMessage());
          return Routes.probe(ClusterRoutes.readiness(List.of(problem)));
        });
    // Refuse by default, so that clients that want the current revision fail over to a member.
    routes.get(
        "/v1/status",
        call ->
            call.isTrue("suspended")
                ? standby.status().map(MemberApi.Member::of).map(Response::json)
                : standby.refuse());
    routes.get("/v1/members", call -> standby.members().map(ClusterRoutes::members));
    routes.post("/v1/members", call -> standby.refuse());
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
