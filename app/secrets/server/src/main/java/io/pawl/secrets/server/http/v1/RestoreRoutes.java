// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import com.google.common.primitives.Longs;
import io.pawl.domain.fault.CoreError;
import io.pawl.secrets.api.ClusterApi;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.service.restore.RestoreService;

/** {@code /v1/cluster/restores}: replaces the state of a running cluster. */
public record RestoreRoutes(RestoreService restores) {
  public void addTo(Routes routes) {
    routes.post(
        "/v1/cluster/restores",
        call -> {
          ClusterApi.RestoreRequest request = call.json(ClusterApi.RestoreRequest.class);
          return restores.begin(request.length(), request.keepTokens()).map(Response::done);
        });
    routes.put(
        "/v1/cluster/restores/*",
        call ->
            restores
                .upload(id(call), call.number("from").orElse(0L), call.body())
                .map(Response::done));
    routes.post(
        "/v1/cluster/restores/*?step=freeze",
        call -> restores.freeze(id(call), call.isTrue("destroy_keys")).map(Response::done));
    routes.post(
        "/v1/cluster/restores/*?step=commit",
        call -> restores.commit(id(call), call.isTrue("destroy_keys")).map(Response::done));
    routes.delete("/v1/cluster/restores/*", call -> restores.abandon(id(call)).map(Response::done));
    routes.get("/v1/cluster/restores/*", call -> restores.status(id(call)).map(Response::json));
  }

  private static long id(Call call) {
    Long id = Longs.tryParse(call.wildcard());
    if (id == null || id <= 0) {
      throw CoreError.INPUT_MALFORMED.fault("The ID of a restore must be a positive number.");
    }
    return id;
  }
}
