// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import io.pawl.core.internal.protocol.Problem;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Sentinels;
import io.pawl.operator.OperatorWording;
import io.pawl.operator.Responses;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.GroupError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.api.error.TransitError;
import java.net.http.HttpResponse;
import java.util.Set;

/** Translates error responses into {@link Fault}s. */
public final class Problems {
  /** Every error that a node of this release, or its client, can report. */
  public static final Sentinels SENTINELS =
      Responses.CORE
          .sentinels()
          .with(AdminError.values())
          .with(ApiError.values())
          .with(AccessError.values())
          .with(KvError.values())
          .with(TransitError.values())
          .with(LoginError.values())
          .with(GroupError.values());

  /** Interprets the responses of the secret store. */
  public static final Responses RESPONSES =
      new Responses(SENTINELS, Set.of(AdminError.REMOVAL_IN_PROGRESS));

  private Problems() {}

  /** Returns the body of a response with status 200, and throws the fault of any other. */
  public static <T extends Record> T bodyOrThrow(Class<T> type, HttpResponse<byte[]> response) {
    return RESPONSES.bodyOrThrow(type, response);
  }

  /** Returns the fault that an error response describes. */
  public static Fault fromResponse(HttpResponse<byte[]> response) {
    return RESPONSES.faultOf(response);
  }

  /** Returns the fault that a problem document describes. */
  public static Fault fromDocument(Problem problem) {
    return OperatorWording.INSTANCE.applyTo(problem.toFault(SENTINELS));
  }
}
