// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.ports.log.Member;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.service.cluster.StandbyService;
import io.pawl.secrets.server.service.cluster.StatusService;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** {@code /v1/sys/}: what Vault's clients and load balancers ask before anything else. */
public record SysRoutes(StatusService status, Function<Member, String> urlOf) {
  private static final String HEALTH = "/v1/sys/health";
  private static final String SEAL_STATUS = "/v1/sys/seal-status";
  private static final String LEADER = "/v1/sys/leader";
  private static final String INIT = "/v1/sys/init";

  /** The Vault version that Pawl reports, because clients such as Terraform pick features by it. */
  private static final String VERSION = "2.0.1+pawl";

  private record HealthResponse(
      boolean initialized,
      boolean sealed,
      boolean standby,
      boolean performanceStandby,
      String replicationPerformanceMode,
      String replicationDrMode,
      long serverTimeUtc,
      String version,
      boolean enterprise,
      Optional<String> clusterName,
      Optional<String> clusterId) {
    static HealthResponse of(
        Optional<String> cluster, boolean sealed, boolean standby, Instant time) {
      return new HealthResponse(
          cluster.isPresent(),
          sealed,
          standby,
          /* performanceStandby= */ false,
          "disabled",
          "disabled",
          time.getEpochSecond(),
          VERSION,
          /* enterprise= */ false,
          cluster,
          cluster);
    }
  }

  /** The outcomes of a health check. A query parameter replaces the status of each. */
  private enum Verdict {
    ACTIVE("activecode", 200),
    STANDBY("standbycode", 429),
    UNINITIALIZED("uninitcode", 501),
    UNAVAILABLE("sealedcode", 503);

    private final String parameter;
    private final long defaultStatus;

    Verdict(String parameter, long defaultStatus) {
      this.parameter = parameter;
      this.defaultStatus = defaultStatus;
    }

    Response respond(Call call, HealthResponse body) {
      long status = call.number(parameter).orElse(defaultStatus);
      checkArgument(
          status >= 200 && status <= 599, "?%s must be a status from 200 to 599.", parameter);
      return Response.allowsBody(status)
          ? Response.json((int) status, body)
          : Response.of((int) status);
    }
  }

  private record SealStatusResponse(
      boolean initialized,
      boolean sealed,
      int t,
      int n,
      int progress,
      String version,
      String type,
      String storageType,
      String clusterName,
      String clusterId,
      String nonce,
      boolean migration,
      boolean recoverySeal) {}

  private record LeaderResponse(
      boolean haEnabled, boolean isSelf, String leaderAddress, boolean performanceStandby) {}

  public void addTo(Routes routes) {
    routes.get(HEALTH, call -> status.health().map(health -> health(health, call)));
    routes.add("HEAD", HEALTH, call -> status.health().map(health -> health(health, call)));
    routes.get(INIT, call -> Routes.probe(Response.json(Map.of("initialized", true))));
    routes.get(SEAL_STATUS, call -> status.health().map(SysRoutes::seal));
    routes.get(LEADER, call -> status.health().map(this::leader));
  }

  static void addUninitializedTo(Routes routes, StandbyService standby) {
    Routes.Handler uninitialized = call -> standby.time().map(time -> uninitialized(time, call));
    List.of(HEALTH, SEAL_STATUS, LEADER).forEach(path -> routes.get(path, uninitialized));
    routes.add("HEAD", HEALTH, uninitialized);
    routes.get(INIT, call -> Routes.probe(Response.json(Map.of("initialized", false))));
  }

  private static Response uninitialized(Instant time, Call call) {
    return Verdict.UNINITIALIZED.respond(
        call, HealthResponse.of(Optional.empty(), /* sealed= */ true, /* standby= */ true, time));
  }

  private static Response health(StatusService.Health health, Call call) {
    MemberStatus self = health.status();
    HealthResponse body =
        HealthResponse.of(
            Optional.of(self.cluster().toString()),
            !health.hasKeys(),
            !health.isLeader(),
            self.clock().map(MemberStatus.Clock::time).orElse(Instant.EPOCH));
    return verdict(health, call).respond(call, body);
  }

  private static Verdict verdict(StatusService.Health health, Call call) {
    if (!health.hasKeys() || health.status().notReadyReason().isPresent()) {
      return Verdict.UNAVAILABLE;
    }
    return health.isLeader() || Fields.isSet(call, "standbyok") ? Verdict.ACTIVE : Verdict.STANDBY;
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
            self.cluster().toString(),
            self.cluster().toString(),
            /* nonce= */ "",
            /* migration= */ false,
            /* recoverySeal= */ false));
  }

  private Response leader(StatusService.Health health) {
    return Response.json(
        new LeaderResponse(
            true,
            health.isLeader(),
            health.leader().map(urlOf).orElse(""),
            /* performanceStandby= */ false));
  }
}
