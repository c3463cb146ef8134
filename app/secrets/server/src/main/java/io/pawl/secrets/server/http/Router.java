// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import io.pawl.core.internal.node.frontend.ClusterHeaders;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.pipeline.MountLookup;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.pipeline.Pipeline;
import io.pawl.secrets.server.pipeline.Request;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Hands every request to the pipeline, with the operation that its route selects.
 *
 * @param apis the first one that claims a request serves it. The last one must claim them all
 * @param commonHeaders adds the headers that every response has
 */
public record Router(
    Pipeline pipeline, List<Routes> apis, OriginCheck origins, Consumer<Response> commonHeaders) {

  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /** The same routes for clients that may be unable to reach or to verify the members' URLs. */
  public Router withoutDiscovery() {
    return new Router(pipeline, apis, origins, commonHeaders.andThen(Router::removeMemberUrls));
  }

  private static void removeMemberUrls(Response response) {
    String cluster = response.headers().get(ClusterHeaders.CLUSTER);
    if (cluster != null) {
      response.with(ClusterHeaders.CLUSTER, cluster.substring(0, cluster.indexOf(' ')));
    }
  }

  /** Serves a request. The future never fails. */
  CompletableFuture<Response> serve(Call call, Caller caller, Executor steps) {
    Routes api = apiFor(call);
    Request request =
        new Request(
            caller,
            call.method() + " " + call.path(),
            call.header(IDEMPOTENCY_KEY),
            call.body().length(),
            steps,
            call.lease());
    return pipeline
        .run(request, mounts -> charged(operation(api, call, mounts), call.lease()))
        .thenApply(outcome -> render(api, call, outcome));
  }

  /** Refuses a request that is malformed or does not fit into memory, without running it. */
  Response refuse(Call call, Caller caller, Fault reason) {
    pipeline.rejected(caller.address(), reason.sentinel());
    return render(apiFor(call), call, new Outcome.Failure<>(reason, Optional.empty()));
  }

  /** Charges the lease for a read's long response. A write's is short, and must not be withheld. */
  private static Operation<Response> charged(Operation<Response> operation, Lease lease) {
    if (operation.writes()) {
      return operation;
    }
    return operation.map(
        response -> {
          long bytes = Response.COPIES * response.body().length();
          if (bytes > Call.BASE_BYTES) {
            lease.growTo(bytes);
          }
          return response;
        });
  }

  private Routes apiFor(Call call) {
    for (Routes api : apis) {
      if (api.claims(call)) {
        return api;
      }
    }
    throw new IllegalStateException("No API claims the request.");
  }

  private Operation<Response> operation(Routes api, Call call, MountLookup mounts) {
    return origins
        .violation(call)
        .map(violation -> Routes.refuse(ApiError.ORIGIN_REFUSED, violation))
        .orElseGet(() -> api.operation(call, mounts));
  }

  private Response render(Routes api, Call call, Outcome<Response> outcome) {
    Response response;
    if (outcome instanceof Outcome.Failure<Response> failure) {
      response = api.error(call, failure.fault());
      failure.idempotencyKey().ifPresent(key -> response.with(IDEMPOTENCY_KEY, key));
      if (Problem.statusOf(failure.fault().sentinel()) == 429) {
        response.with("retry-after", 1);
      }
    } else {
      response = outcome.orThrow();
    }
    commonHeaders.accept(response);
    return response;
  }
}
