// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import io.pawl.core.internal.protocol.Problem;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.GroupError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.api.error.TransitError;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Renders errors with the statuses and phrases that Vault's clients look for. */
final class VaultErrors {
  /** Phrases that replace Pawl's message. */
  private static final Map<Sentinel, String> PHRASES =
      Map.of(
          KvError.VERSION_MISMATCH, "check-and-set parameter did not match the current version",
          KvError.CONDITION_REQUIRED, "check-and-set parameter required for this call",
          AccessError.TOKEN_NOT_RENEWABLE, "lease is not renewable");

  /** Phrases that precede Pawl's message. */
  private static final Map<Sentinel, String> PREFIXES =
      Map.of(
          LoginError.SECRET_ID_UNKNOWN, "failed to find accessor entry. ",
          AccessError.TOKEN_UNKNOWN, "permission denied: invalid token. ",
          ApiError.NOT_AUTHENTICATED, "permission denied. ",
          RequestError.NOT_PERMITTED, "permission denied. ",
          AccessError.LOGIN_METHOD_UNKNOWN, "permission denied. ",
          AccessError.TOKEN_NOT_FOUND, "bad token, token not found or invalid accessor. ",
          AccessError.MOUNT_CONFLICT, "path is already in use. ");

  /** Errors whose detail already has Vault's phrase. */
  private static final Set<Sentinel> DETAIL_ONLY =
      Set.of(
          CoreError.INPUT_MALFORMED,
          RequestError.REQUEST_MALFORMED,
          AccessError.MOUNT_UNKNOWN,
          LoginError.LOGIN_FAILED);

  private VaultErrors() {}

  private record Errors(List<String> errors) {}

  static Response render(Call call, Fault fault) {
    if (call.header("Accept").equals(Optional.of(Problem.MEDIA_TYPE))) {
      // Pawl's own client needs the sentinel.
      return Response.problem(fault);
    }
    Sentinel error = fault.sentinel();
    if (error == KvError.VALUE_UNKNOWN && call.method().equals("PATCH")) {
      // Vault sends no body here, and its CLI shows the difference.
      return Response.of(404);
    }
    return isAbsence(call, error)
        ? Response.json(404, new Errors(List.of()))
        : Response.json(
            status(call, error),
            new Errors(List.of(message(OperatorWording.INSTANCE.applyTo(fault)))));
  }

  /** Whether Vault reports this as a missing resource, without a message. */
  private static boolean isAbsence(Call call, Sentinel error) {
    if (error == ApiError.NAME_MALFORMED) {
      // Vault rejects a trailing slash only in writes. Reading such a name finds nothing.
      return call.method().equals("GET") && call.path().endsWith("/");
    }
    if (error == TransitError.TRANSIT_KEY_UNKNOWN) {
      return call.method().equals("GET");
    }
    if (error.isAnyOf(LoginError.ROLE_UNKNOWN, GroupError.GROUP_UNKNOWN)) {
      return !call.method().equals("POST");
    }
    return error.isAnyOf(
        KvError.VALUE_UNKNOWN, KvError.VERSION_UNKNOWN, AccessError.POLICY_UNKNOWN);
  }

  private static int status(Call call, Sentinel error) {
    if (error == AccessError.TOKEN_NOT_FOUND) {
      return call.path().endsWith("/lookup") ? 403 : 400;
    }
    if (error.isAnyOf(AccessError.MOUNT_UNKNOWN, TransitError.TRANSIT_KEY_UNKNOWN)) {
      return 400;
    }
    int status = Problem.statusOf(error);
    return switch (status) {
      case 401 -> 403;
      case 409, 412, 428 -> 400;
      default -> status;
    };
  }

  private static String message(Fault fault) {
    Sentinel error = fault.sentinel();
    if (error == LoginError.LOGIN_DENIED) {
      return fault.detail() + ". " + error.remedy();
    }
    return DETAIL_ONLY.contains(error)
        ? fault.detail()
        : PHRASES.getOrDefault(error, PREFIXES.getOrDefault(error, "") + fault.getMessage());
  }
}
