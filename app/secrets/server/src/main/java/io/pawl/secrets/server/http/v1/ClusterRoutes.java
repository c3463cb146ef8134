// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.cluster.BackupService;
import io.pawl.secrets.server.service.cluster.StatusService;
import java.util.List;

/** Probes, metrics and backups. */
public record ClusterRoutes(StatusService status, BackupService backups) {
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  public void addTo(Routes routes) {
    routes.get("/healthz", call -> Routes.probe(readiness(List.of())));
    routes.get("/readyz", this::readyz);
    routes.get(
        "/metrics",
        call -> status.export().map(text -> Response.of(200, PROMETHEUS, Bytes.utf8(text))));
    routes.get("/v1/revision", call -> status.revision().map(Response::revision));
    routes.post("/v1/backup", call -> backups.create().map(Response::json));
    routes.get(
        "/v1/backup",
        call ->
            backups
                .download(call.parameter("id").orElse(""), call.number("from").orElse(0L))
                .map(part -> Response.of(200, "application/octet-stream", part)));
  }

  /** Prometheus can scrape a quiet response, whose empty body it takes for zero samples. */
  private Operation<Response> readyz(Call call) {
    boolean isQuiet = call.isTrue("quiet");
    Response empty = Response.of(200, PROMETHEUS, Bytes.EMPTY);
    return status
        .readiness()
        .map(problems -> isQuiet && problems.isEmpty() ? empty : readiness(problems));
  }

  static Response readiness(List<String> problems) {
    return problems.isEmpty()
        ? Response.of(200, "text/plain", Bytes.utf8("ok\n"))
        : Response.of(503, "text/plain", Bytes.utf8(String.join("\n", problems) + "\n"));
  }
}
