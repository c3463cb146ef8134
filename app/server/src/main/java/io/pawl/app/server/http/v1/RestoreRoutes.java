// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.v1;

import com.google.common.collect.Lists;
import com.google.common.hash.HashCode;
import io.pawl.app.api.ClusterApi;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.cluster.RestoreService;
import io.pawl.app.server.state.succession.Predecessors;
import io.pawl.domain.key.ClusterId;

/** {@code /v1/cluster/restore}: replaces the state of a running cluster. */
public record RestoreRoutes(RestoreService restores) {
  public void addTo(Routes routes) {
    routes.put(
        "/v1/cluster/restore",
        call ->
            restores
                .upload(call.number("from").orElse(0L), call.body())
                .map(stored -> Response.revision(0)));
    routes.post("/v1/cluster/restore", call -> prepare(call.json(ClusterApi.RestoreRequest.class)));
    routes.post(
        "/v1/cluster/restore/*",
        call -> restores.commit(ClusterId.parse(call.wildcard())).map(Response::done));
    routes.get(
        "/v1/cluster/predecessors", call -> restores.predecessors().map(RestoreRoutes::describe));
  }

  private static Response describe(Predecessors predecessors) {
    return Response.json(
        new ClusterApi.ClusterList(
            Lists.transform(
                predecessors.clusters(),
                it -> new ClusterApi.Predecessor(it.id().toString(), it.nodes()))));
  }

  private Operation<Response> prepare(ClusterApi.RestoreRequest request) {
    return restores
        .prepare(HashCode.fromString(request.sha256()), request.length(), request.keepTokens())
        .map(prepared -> Response.json(new ClusterApi.InitResponse(prepared.cluster().toString())));
  }
}
