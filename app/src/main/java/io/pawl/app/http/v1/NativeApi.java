// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.v1;

import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.service.Services;
import io.pawl.app.service.cluster.InitService;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.List;
import java.util.function.Supplier;

/** Assembles the routes of Pawl's own API. Its errors are problem documents. */
public final class NativeApi {
  private NativeApi() {}

  /** The API of a member of a cluster. */
  public static Routes ofMember(Services services, InitService init) {
    Routes routes = new Routes(call -> true, (call, fault) -> Response.problem(fault));
    new ValueRoutes(services.reads(), services.writes()).addTo(routes);
    new KeyRoutes(services.keys(), services.writers(), services.reencryption()).addTo(routes);
    new AccessRoutes(services.tokens(), services.access()).addTo(routes);
    new ClusterRoutes(
            services.status(), services.membership(), services.compaction(), services.backups())
        .addTo(routes);
    new InitRoutes(init).addTo(routes);
    return routes;
  }

  /**
   * The API of a node that belongs to no cluster.
   *
   * @param reason why it has not joined one yet
   */
  public static Routes ofUninitialized(InitService init, Supplier<String> reason) {
    Routes routes = new Routes(call -> true, (call, fault) -> Response.problem(fault));
    new InitRoutes(init).addTo(routes);
    routes.get("/healthz", call -> Routes.probe(ClusterRoutes.readiness(List.of())));
    routes.get(
        "/readyz",
        call -> {
          String problem = new Fault(Sentinel.NOT_INITIALIZED, reason.get()).getMessage();
          return Routes.probe(ClusterRoutes.readiness(List.of(String.valueOf(problem))));
        });
    routes.otherwise(call -> Routes.refuse(Sentinel.NOT_INITIALIZED, reason.get()).routine());
    return routes;
  }
}
