// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import io.pawl.app.http.Call;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.service.Services;
import io.pawl.app.service.cluster.StandbyService;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Member;
import java.util.List;
import java.util.function.Function;

/** Assembles the routes that Vault's clients use, and renders errors as they expect them. */
public final class VaultApi {
  private static final String UNSUPPORTED =
      "Pawl supports Vault's KV version 2 engine at secret/, and certificate login. It does not"
          + " support dynamic secrets, namespaces or response wrapping. For tokens and rules, see"
          + " `pawl token` and `pawl allow`.";

  private VaultApi() {}

  private record Errors(List<String> errors) {}

  /**
   * The API of a member of a cluster.
   *
   * @param urlOf where clients reach a member
   */
  public static Routes ofMember(Services services, Function<Member, String> urlOf) {
    Routes routes = new Routes(VaultApi::claims, VaultApi::error);
    new KvRoutes(services.reads(), services.writes()).addTo(routes);
    new AuthRoutes(services.tokens()).addTo(routes);
    new SysRoutes(services.status(), urlOf).addTo(routes);
    routes.refuseIf(VaultApi::usesUnsupportedFeature);
    return routes;
  }

  /** The API of a node that belongs to no cluster, or whose member is suspended. */
  public static Routes ofStandby(StandbyService standby) {
    Routes routes = new Routes(VaultApi::claims, VaultApi::error);
    SysRoutes.addUninitializedTo(routes);
    routes.otherwise(call -> standby.refuse());
    return routes;
  }

  /** Vault's CLI sends PUT, and most libraries send POST. */
  static void write(Routes routes, String pattern, Routes.Handler handler) {
    routes.put(pattern, handler);
    routes.post(pattern, handler);
  }

  private static boolean claims(Call call) {
    String path = call.path();
    return path.startsWith("/v1/secret/")
        || path.startsWith("/v1/auth/")
        || path.startsWith("/v1/sys/")
        || call.header("X-Vault-Request").isPresent();
  }

  /** Ignoring these would return a secret unwrapped, or one from a different namespace. */
  private static boolean usesUnsupportedFeature(Call call) {
    return call.header("X-Vault-Wrap-TTL").isPresent()
        || call.header("X-Vault-Namespace").isPresent();
  }

  private static Response error(Call call, Fault fault) {
    Sentinel sentinel = fault.sentinel();
    if (sentinel == Sentinel.VALUE_UNKNOWN && call.method().equals("PATCH")) {
      // Vault sends no body here, and its CLI shows the difference.
      return Response.of(404);
    }
    List<String> errors =
        switch (sentinel) {
          case VALUE_UNKNOWN -> List.of();
          case VERSION_MISMATCH ->
              List.of("check-and-set parameter did not match the current version");
          case REQUEST_MALFORMED -> List.of(UNSUPPORTED);
          default -> List.of(String.valueOf(fault.getMessage()));
        };
    int status = Response.statusOf(sentinel);
    return Response.json(
        switch (status) {
          case 401 -> 403;
          case 412 -> 400;
          default -> status;
        },
        new Errors(errors));
  }
}
