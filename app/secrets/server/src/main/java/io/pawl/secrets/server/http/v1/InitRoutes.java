// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.key.ClusterId;
import io.pawl.secrets.api.ClusterApi;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.service.cluster.InitService;
import java.util.List;

/** {@code /v1/cluster}: starts a new cluster on this node. */
public record InitRoutes(InitService init) {

  public void addTo(Routes routes) {
    routes.post("/v1/cluster?from=new", call -> init.initialize().map(InitRoutes::started));
    routes.post(
        "/v1/cluster?from=backup",
        call ->
            init.restore(call.isTrue("keep_tokens"), List.of(), List.of())
                .map(InitRoutes::started));
    routes.post(
        "/v1/cluster?from=data",
        call ->
            init.recover(call.isTrue("force"), call.parameters("peer")).map(InitRoutes::started));
    routes.put(
        "/v1/cluster/backup",
        call ->
            init.uploadBackup(call.number("from").orElse(0L), call.body())
                .map(stored -> Response.revision(0)));
    routes.post(
        "/v1/cluster/backup",
        call -> {
          ClusterApi.InitRequest request = call.json(ClusterApi.InitRequest.class);
          return init.restore(
                  request.keepTokens(), request.deny(), request.denyNew().orElse(List.of()))
              .map(InitRoutes::started);
        });
  }

  private static Response started(ClusterId cluster) {
    return Response.json(new OperatorApi.InitResponse(cluster.toString()));
  }
}
