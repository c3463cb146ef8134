// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.api.Api;
import io.pawl.app.server.http.Call;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.access.ReservedPaths;
import io.pawl.app.server.service.cluster.StandbyService;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Assembles the routes that Vault's clients use, and renders errors as they expect them. */
public final class VaultApi {
  private static final String ROOT = "/v1/";

  private static final Pattern LOGIN_PATH = Pattern.compile("auth/(.*/)?(login|auth_url|callback)");

  private VaultApi() {}

  private record Errors(List<String> errors) {}

  /** The API of a member of a cluster, to which the server and its features add their routes. */
  public static Routes ofMember() {
    Routes routes = newRoutes();
    routes.otherwise(VaultApi::noRoute);
    return routes;
  }

  /** The API of a node that belongs to no cluster, or whose member is suspended. */
  public static Routes ofStandby(StandbyService standby) {
    Routes routes = newRoutes();
    SysRoutes.addUninitializedTo(routes, standby);
    routes.otherwise(call -> standby.refuse());
    return routes;
  }

  private static Routes newRoutes() {
    Routes routes = new Routes(VaultApi::claims, VaultApi::error);
    routes.prepareWith(VaultApi::normalize);
    return routes;
  }

  /** Any path may be below a mount, unless the native API uses it. */
  private static boolean claims(Call call) {
    return call.header("X-Vault-Request").isPresent()
        || (call.path().startsWith(ROOT)
            && !ReservedPaths.isNative(call.path().substring(ROOT.length())));
  }

  /**
   * Replaces synonymous methods. {@code X-Vault-Namespace} is ignored, as by Vault's community
   * edition.
   */
  private static Call normalize(Call call) {
    // Ignoring it would return a secret unwrapped.
    checkArgument(
        call.header("X-Vault-Wrap-TTL").filter(ttl -> !ttl.isEmpty()).isEmpty(),
        "Pawl does not support response wrapping (X-Vault-Wrap-TTL).");
    checkArgument(!call.path().contains("//"), "A path must not contain //.");
    if (call.method().equals("PUT")) {
      return call.withMethod("POST");
    }
    boolean isList =
        call.method().equals("LIST") || (call.method().equals("GET") && Fields.isSet(call, "list"));
    return isList ? call.asListing() : call;
  }

  /** This member may not know of a new mount yet. Anonymous callers are denied either way. */
  private static Operation<Response> noRoute(Call call) {
    String path = call.path().substring(Math.min(ROOT.length(), call.path().length()));
    if (LOGIN_PATH.matcher(path).matches()) {
      return Operation.refusedAfterBarrier(
          Permission.PUBLIC,
          new Fault(Sentinel.LOGIN_METHOD_UNKNOWN, "No login method is enabled at this path."));
    }
    return Operation.refusedAfterBarrier(
        Permission.on(path, Capability.values()),
        new Fault(
            Sentinel.REQUEST_MALFORMED,
            "no handler for route. Nothing is mounted at this path, or Pawl does not implement this part of Vault's API."));
  }

  /** Clients look for Vault's own phrases in some errors, so those come first. */
  private static Response error(Call call, Fault fault) {
    if (call.header("Accept").equals(Optional.of(Api.PROBLEM_TYPE))) {
      // Pawl's own client needs the sentinel.
      return Response.problem(fault);
    }
    Sentinel sentinel = fault.sentinel();
    if (sentinel == Sentinel.VALUE_UNKNOWN && call.method().equals("PATCH")) {
      // Vault sends no body here, and its CLI shows the difference.
      return Response.of(404);
    }
    if (sentinel == Sentinel.NAME_MALFORMED
        && call.method().equals("GET")
        && call.path().endsWith("/")) {
      // Vault only refuses to write such a name.
      return Response.json(404, new Errors(List.of()));
    }
    String message = String.valueOf(fault.getMessage());
    List<String> errors =
        switch (sentinel) {
          case VALUE_UNKNOWN, VERSION_UNKNOWN, POLICY_UNKNOWN -> List.of();
          case ROLE_UNKNOWN, GROUP_UNKNOWN ->
              call.method().equals("POST") ? List.of(message) : List.of();
          case TRANSIT_KEY_UNKNOWN -> call.method().equals("GET") ? List.of() : List.of(message);
          case SECRET_ID_UNKNOWN -> List.of("failed to find accessor entry. " + message);
          case VERSION_MISMATCH ->
              List.of("check-and-set parameter did not match the current version");
          case CONDITION_REQUIRED -> List.of("check-and-set parameter required for this call");
          case TOKEN_NOT_RENEWABLE -> List.of("lease is not renewable");
          case TOKEN_UNKNOWN -> List.of("permission denied: invalid token. " + message);
          case NOT_AUTHENTICATED, NOT_PERMITTED, LOGIN_METHOD_UNKNOWN ->
              List.of("permission denied. " + message);
          case TOKEN_NOT_FOUND ->
              List.of("bad token, token not found or invalid accessor. " + message);
          case MOUNT_CONFLICT -> List.of("path is already in use. " + message);
          case LOGIN_DENIED -> List.of(fault.detail() + ". " + sentinel.remedy());
          case INPUT_MALFORMED, REQUEST_MALFORMED, MOUNT_UNKNOWN, LOGIN_FAILED ->
              List.of(fault.detail());
          default -> List.of(message);
        };
    int status =
        switch (sentinel) {
          case TOKEN_NOT_FOUND -> call.path().endsWith("/lookup") ? 403 : 400;
          case MOUNT_UNKNOWN -> 400;
          case TRANSIT_KEY_UNKNOWN -> call.method().equals("GET") ? 404 : 400;
          default -> Response.statusOf(sentinel);
        };
    return Response.json(
        switch (status) {
          case 401 -> 403;
          case 409, 412, 428 -> 400;
          default -> status;
        },
        new Errors(errors));
  }
}
