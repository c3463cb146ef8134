// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.vault;

import io.pawl.app.api.MemberStatus;
import io.pawl.app.server.http.Call;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.service.cluster.StatusService;
import io.pawl.ports.Member;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** {@code /v1/sys/}: what Vault's clients and load balancers ask before anything else. */
public record SysRoutes(StatusService status, Function<Member, String> urlOf) {
  private static final String HEALTH = "/v1/sys/health";
  private static final String SEAL_STATUS = "/v1/sys/seal-status";
  private static final String LEADER = "/v1/sys/leader";
  private static final String INIT = "/v1/sys/init";

  /** Clients such as Terraform choose features by Vault's version, so Pawl's own would mislead. */
  private static final String VERSION = "2.0.1+pawl";

  private record HealthResponse(
      boolean initialized, boolean sealed, boolean standby, String version) {}

  private record SealStatusResponse(
      boolean initialized,
      boolean sealed,
      int t,
      int n,
      int progress,
      String version,
      String type,
      String storageType,
      String clusterName) {}

  private record LeaderResponse(boolean haEnabled, boolean isSelf, String leaderAddress) {}

  public void addTo(Routes routes) {
    routes.get(HEALTH, call -> status.health().map(health -> health(health, call)));
    routes.add("HEAD", HEALTH, call -> status.health().map(health -> health(health, call)));
    routes.get(INIT, call -> Routes.probe(Response.json(Map.of("initialized", true))));
    routes.get(SEAL_STATUS, call -> status.health().map(SysRoutes::seal));
    routes.get(LEADER, call -> status.health().map(this::leader));
  }

  static void addUninitializedTo(Routes routes) {
    Routes.Handler uninitialized =
        call -> Routes.probe(Response.json(501, new HealthResponse(false, true, true, "")));
    List.of(HEALTH, SEAL_STATUS, LEADER).forEach(path -> routes.get(path, uninitialized));
    routes.add("HEAD", HEALTH, uninitialized);
    routes.get(INIT, call -> Routes.probe(Response.json(Map.of("initialized", false))));
  }

  private static Response health(StatusService.Health health, Call call) {
    boolean isAcceptable = health.isLeader() || Fields.isSet(call, "standbyok");
    return Response.json(
        !health.hasKeys() || health.status().notReadyReason().isPresent()
            ? 503
            : isAcceptable ? 200 : 429,
        new HealthResponse(true, !health.hasKeys(), !health.isLeader(), VERSION));
  }

  private static Response seal(StatusService.Health health) {
    MemberStatus self = health.status();
    return Response.json(
        new SealStatusResponse(
            true,
            !health.hasKeys(),
            1,
            1,
            0,
            VERSION,
            self.kekKind(),
            self.engine(),
            self.cluster().toString()));
  }

  private Response leader(StatusService.Health health) {
    return Response.json(
        new LeaderResponse(true, health.isLeader(), health.leader().map(urlOf).orElse("")));
  }
}
