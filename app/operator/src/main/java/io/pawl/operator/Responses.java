// SPDX-License-Identifier: Apache-2.0
package io.pawl.operator;

import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.Wording;
import java.net.http.HttpResponse;
import java.util.Set;

/**
 * Interprets the responses of a node.
 *
 * @param rekeyDelays the errors with which a node puts off a rekey until other work has ended
 */
public record Responses(Set<Sentinel> rekeyDelays) {
  /** Understands an application's node, and the core's errors from any other. */
  public static final Responses CORE = new Responses(Set.of());

  /** Returns the body of a response with status 200, and throws the fault of any other. */
  public <T extends Record> T bodyOrThrow(Class<T> type, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      throw faultOf(response);
    }
    return Json.readResponse(response.body(), type);
  }

  /** Returns the fault that an error response describes. */
  public Fault faultOf(HttpResponse<byte[]> response) {
    Fault fault = Problem.faultOf(response);
    // An application's node has worded its own advice, which fits it better.
    return isFromApplication(response) && fault.sentinel() != RequestError.SENTINEL_UNKNOWN
        ? Wording.withRemedy(fault, Json.readResponse(response.body(), Problem.class).remedy())
        : OperatorWording.INSTANCE.applyTo(fault);
  }

  /** Whether a response is from an application that embeds Pawl. */
  static boolean isFromApplication(HttpResponse<?> response) {
    return response.headers().firstValue(OperatorApi.APPLICATION_HEADER).isPresent();
  }
}
