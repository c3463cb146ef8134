// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.v1;

import io.pawl.app.api.ClusterApi;
import io.pawl.app.protocol.MemberApi;
import io.pawl.app.server.http.Call;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.cluster.InitService;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.writer.NodeName;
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
        call -> init.recover(call.isTrue("force")).map(InitRoutes::started));
    routes.post("/v1/cluster/promise", this::promise);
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

  private Operation<Response> promise(Call call) {
    MemberApi.PromiseRequest request = call.json(MemberApi.PromiseRequest.class);
    return init.leave(ClusterId.parse(request.cluster()), new NodeName(request.recoverer()))
        .map(Response::json);
  }

  private static Response started(ClusterId cluster) {
    return Response.json(new ClusterApi.InitResponse(cluster.toString()));
  }
}
