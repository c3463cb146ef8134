// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.net.http.HttpResponse;

/// Interprets the responses of a node.
final class Responses {
  private Responses() {}

  /// A response from a server that is not a Pawl node.
  static final class UnknownServerException extends IOException {
    private static final long serialVersionUID = 1;

    UnknownServerException(HttpResponse<?> response) {
      super(
          "the server does not identify itself as a Pawl node (HTTP %s)"
              .formatted(response.statusCode()));
    }
  }

  /// Returns a response only if it has the header that every node sends. The client sends a read
  /// before each write, so a command that is pointed at another server fails before it changes
  /// anything there.
  static HttpResponse<byte[]> requireFromNode(HttpResponse<byte[]> response)
      throws UnknownServerException {
    if (response.headers().firstValue(OperatorApi.NODE_HEADER).isEmpty()) {
      throw new UnknownServerException(response);
    }
    return response;
  }

  /// Returns the body of a response with status 200, and throws the fault of any other.
  static <T extends Record> T bodyOrThrow(Class<T> type, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      throw faultOf(response);
    }
    return Json.readResponse(response.body(), type);
  }

  /// Returns the fault that an error response describes. It has the node's own remedy, unless this
  /// release does not know the error.
  static Fault faultOf(HttpResponse<byte[]> response) {
    Problem problem = Json.readResponse(response.body(), Problem.class);
    Fault fault = problem.toFault();
    return fault.sentinel() == RequestError.SENTINEL_UNKNOWN
        ? fault
        : Faults.withRemedy(fault, problem.remedy());
  }
}
