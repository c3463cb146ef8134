// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.api;

import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.api.error.GroupError;
import io.pawl.app.api.error.KvError;
import io.pawl.app.api.error.LoginError;
import io.pawl.app.api.error.RequestError;
import io.pawl.app.api.error.TransitError;
import io.pawl.app.api.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.Sentinels;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
import java.net.http.HttpResponse;
import java.util.Optional;

/** Translates error responses into {@link Fault}s. */
public final class Problems {
  /** Every error that a node of this release can report. */
  public static final Sentinels SENTINELS =
      Sentinels.CORE
          .with(LogError.values())
          .with(StoreError.values())
          .with(KekError.values())
          .with(RequestError.values())
          .with(AccessError.values())
          .with(ClusterError.values())
          .with(KvError.values())
          .with(TransitError.values())
          .with(LoginError.values())
          .with(GroupError.values());

  private Problems() {}

  /** Returns the body of a response with status 200, and throws the fault of any other. */
  public static <T extends Record> T bodyOrThrow(Class<T> type, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      throw fromResponse(response);
    }
    return Json.readResponse(response.body(), type);
  }

  /** Returns the fault that an error response describes. */
  public static Fault fromResponse(HttpResponse<byte[]> response) {
    try {
      return of(Json.readResponse(response.body(), Api.Problem.class));
    } catch (Fault malformed) {
      return RequestError.REQUEST_MALFORMED.fault(
          "Unexpected response from %s (HTTP %s). Check that this is a Pawl node.",
          response.uri(), response.statusCode());
    }
  }

  public static Fault of(Api.Problem problem) {
    Optional<Sentinel> known = SENTINELS.named(problem.sentinel());
    if (known.isPresent()) {
      return new Fault(known.get(), problem.detail());
    }
    String detail = problem.detail().isEmpty() ? problem.title() : problem.detail();
    return RequestError.SENTINEL_UNKNOWN.fault(
        "%s: %s %s", problem.sentinel(), detail, problem.remedy());
  }
}
