// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.Sentinels;
import java.net.http.HttpResponse;

/// A [Fault] as an HTTP error response, in the format of RFC 9457.
///
/// @param sentinel the name of the error, by which a client recognizes it
/// @param remedy what the user should do next
public record Problem(String title, int status, String detail, String sentinel, String remedy) {
  public static final String MEDIA_TYPE = "application/problem+json";

  public static Problem of(Fault fault) {
    Sentinel error = fault.sentinel();
    return new Problem(
        error.description(), statusOf(error), fault.detail(), error.name(), fault.remedy());
  }

  public static int statusOf(Sentinel sentinel) {
    return switch (sentinel.kind()) {
      case INVALID -> 400;
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case CONFLICT, CORRUPT, ENVIRONMENT, NOT_ADMITTED -> 409;
      case REQUEST_TOO_LARGE -> 413;
      case OVERLOADED -> 429;
      case BUG -> 500;
      case STALE, NO_QUORUM, UNRESOLVED, DEPENDENCY_FAILED, NOT_SERVING, STORE_FAILED -> 503;
      case NO_SPACE -> 507;
    };
  }

  /// Returns the fault that an error response describes.
  public static Fault faultOf(HttpResponse<byte[]> response) {
    try {
      return Json.readResponse(response.body(), Problem.class).toFault();
    } catch (Fault malformed) {
      return RequestError.REQUEST_MALFORMED.fault(
          "Unexpected response from %s (HTTP %s). Check that this is a Pawl node.",
          response.uri(), response.statusCode());
    }
  }

  /// The inverse of [#of]. An error that this release does not know becomes `SENTINEL_UNKNOWN`.
  public Fault toFault() {
    String reason = detail.isEmpty() ? title : detail;
    return Sentinels.named(sentinel)
        .map(error -> new Fault(error, detail))
        .orElseGet(
            () -> RequestError.SENTINEL_UNKNOWN.fault("%s: %s %s", sentinel, reason, remedy));
  }
}
