// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.http.Call;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.service.cluster.StatusService;
import io.pawl.domain.access.Permission;
import io.pawl.ports.Member;
import io.pawl.ports.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** {@code /v1/sys/}: what Vault's clients and load balancers ask before anything else. */
record SysRoutes(StatusService status, Function<Member, String> urlOf) {
  private static final String HEALTH = "/v1/sys/health";
  private static final String SEAL_STATUS = "/v1/sys/seal-status";
  private static final String LEADER = "/v1/sys/leader";
  private static final String MOUNT = "/v1/sys/internal/ui/mounts/secret";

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

  void addTo(Routes routes) {
    routes.get(HEALTH, call -> status.health().map(health -> health(health, call)));
    routes.get(SEAL_STATUS, call -> status.health().map(SysRoutes::seal));
    routes.get(LEADER, call -> status.health().map(this::leader));
    routes.get(MOUNT, call -> mount());
    routes.get(MOUNT + "/*", call -> mount());
  }

  static void addUninitializedTo(Routes routes) {
    for (String path : List.of(HEALTH, SEAL_STATUS, LEADER)) {
      routes.get(
          path,
          call -> Routes.probe(Response.json(501, new HealthResponse(false, true, true, ""))));
    }
  }

  private static Response health(StatusService.Health health, Call call) {
    boolean isAcceptable =
        health.isLeader() || call.parameter("standbyok").equals(Optional.of("true"));
    return Response.json(
        !health.hasKeys() ? 503 : isAcceptable ? 200 : 429,
        new HealthResponse(true, !health.hasKeys(), !health.isLeader(), health.status().version()));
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
            self.version(),
            self.kekKind(),
            self.engine(),
            self.cluster().toString()));
  }

  private Response leader(StatusService.Health health) {
    return Response.json(
        new LeaderResponse(true, health.isLeader(), health.leader().map(urlOf).orElse("")));
  }

  /** Tells a client that {@code secret/} is version 2 of the KV engine. */
  private static Operation<Response> mount() {
    Object mount = Map.of("path", "secret/", "type", "kv", "options", Map.of("version", "2"));
    return Operation.read(
        "mount.get",
        Permission.SELF_SERVICE,
        context -> completedFuture(VaultResponse.data(mount)));
  }
}
