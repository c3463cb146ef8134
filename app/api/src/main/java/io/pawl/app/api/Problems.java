// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.api;

import io.pawl.app.api.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.net.http.HttpResponse;
import java.util.Optional;

/** Translates error responses into {@link Fault}s. */
public final class Problems {
  private Problems() {}

  /** Returns the fault that an error response describes. */
  public static Fault fromResponse(HttpResponse<byte[]> response) {
    try {
      return of(Json.readResponse(response.body(), Api.Problem.class));
    } catch (Fault malformed) {
      return new Fault(
          Sentinel.REQUEST_MALFORMED,
          "Unexpected response from %s (HTTP %s). Check that this is a Pawl node."
              .formatted(response.uri(), response.statusCode()));
    }
  }

  public static Fault of(Api.Problem problem) {
    Optional<Sentinel> known = Sentinel.named(problem.sentinel());
    if (known.isPresent()) {
      return new Fault(known.get(), problem.detail());
    }
    String detail = problem.detail().isEmpty() ? problem.title() : problem.detail();
    return new Fault(
        Sentinel.SENTINEL_UNKNOWN,
        "%s: %s %s".formatted(problem.sentinel(), detail, problem.remedy()));
  }
}
