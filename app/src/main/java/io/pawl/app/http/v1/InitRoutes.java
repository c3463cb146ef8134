// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.v1;

import io.pawl.app.client.Api;
import io.pawl.app.client.ClusterApi;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.service.cluster.InitService;
import io.pawl.domain.key.ClusterId;
import java.util.Optional;

/** {@code /v1/cluster}: starts a new cluster on this node. */
record InitRoutes(InitService init) {

  void addTo(Routes routes) {
    routes.post("/v1/cluster?from=new", call -> init.initialize().map(InitRoutes::started));
    routes.post(
        "/v1/cluster?from=backup",
        call ->
            init.restore(call.parameter("keep_tokens").equals(Optional.of("true")))
                .map(InitRoutes::started));
    routes.post(
        "/v1/cluster?from=data",
        call ->
            init.recover(call.parameter("force").equals(Optional.of("true")))
                .map(InitRoutes::started));
    routes.put(
        "/v1/cluster/backup",
        call ->
            init.uploadBackup(call.number("from").orElse(0L), call.body())
                .map(stored -> Response.json(new Api.WriteResponse(0))));
  }

  private static Response started(ClusterId cluster) {
    return Response.json(new ClusterApi.InitResponse(cluster.toString()));
  }
}
