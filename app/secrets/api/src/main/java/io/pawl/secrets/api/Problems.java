// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Wording;
import io.pawl.domain.wire.Sentinels;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.GroupError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.api.error.TransitError;
import java.net.http.HttpResponse;

/** Translates error responses into {@link Fault}s. */
public final class Problems {
  /** Every error that a node of this release can report. */
  public static final Sentinels SENTINELS =
      Problem.NODE_SENTINELS
          .with(AdminError.values())
          .with(ApiError.values())
          .with(AccessError.values())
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
    Fault fault = Problem.faultOf(response, SENTINELS);
    // The secret store's advice does not fit an application, whose node has worded its own.
    return isFromApplication(response) && fault.sentinel() != RequestError.SENTINEL_UNKNOWN
        ? Wording.withRemedy(fault, Json.readResponse(response.body(), Problem.class).remedy())
        : OperatorWording.INSTANCE.applyTo(fault);
  }

  /** Whether a response is from an application that embeds Pawl, and not from a secret store. */
  public static boolean isFromApplication(HttpResponse<?> response) {
    return response.headers().firstValue(OperatorApi.APPLICATION_HEADER).isPresent();
  }

  /** Returns the fault that a problem document describes. */
  public static Fault fromDocument(Problem problem) {
    return OperatorWording.INSTANCE.applyTo(problem.toFault(SENTINELS));
  }
}
