// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.ReservedPaths;
import io.pawl.secrets.server.service.cluster.StandbyService;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.Optional;
import java.util.regex.Pattern;

/** Assembles the routes that Vault's clients use. */
public final class VaultApi {
  private static final String ROOT = "/v1/";

  private static final Pattern LOGIN_PATH = Pattern.compile("auth/(.*/)?(login|auth_url|callback)");

  private VaultApi() {}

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
    Routes routes = new Routes(VaultApi::claims, VaultErrors::render);
    routes.screenWith(VaultApi::refuseWrapping);
    routes.prepareWith(VaultApi::normalize);
    return routes;
  }

  /** Any path may be below a mount, unless the native API uses it. */
  private static boolean claims(Call call) {
    return call.header("X-Vault-Request").isPresent()
        || (call.path().startsWith(ROOT)
            && !ReservedPaths.isNative(call.path().substring(ROOT.length())));
  }

  /** Refuses response wrapping, because ignoring the header would return a secret unwrapped. */
  private static Optional<Fault> refuseWrapping(Call call) {
    return call.header("X-Vault-Wrap-TTL")
        .filter(ttl -> !ttl.isEmpty())
        .map(
            ttl ->
                CoreError.INPUT_MALFORMED.fault(
                    "Pawl does not support response wrapping. Remove X-Vault-Wrap-TTL."));
  }

  /**
   * Replaces synonymous methods. {@code X-Vault-Namespace} is ignored, as by Vault's community
   * edition.
   */
  private static Call normalize(Call call) {
    checkArgument(!call.path().contains("//"), "A path must not contain //.");
    if (call.method().equals("PUT")) {
      return call.withMethod("POST");
    }
    boolean isList =
        call.method().equals("LIST") || (call.method().equals("GET") && Fields.isSet(call, "list"));
    return isList ? call.asListing() : call;
  }

  /** Refuses an unknown path after a read barrier, in case this member has missed a new mount. */
  private static Operation<Response> noRoute(Call call) {
    String path = call.path().substring(Math.min(ROOT.length(), call.path().length()));
    if (LOGIN_PATH.matcher(path).matches()) {
      return Operation.refusedAfterBarrier(
          Permission.PUBLIC,
          AccessError.LOGIN_METHOD_UNKNOWN.fault("No login method is enabled at this path."));
    }
    return Operation.refusedAfterBarrier(
        Permission.on(path, Capability.values()),
        RequestError.REQUEST_MALFORMED.fault(
            "no handler for route. Nothing is mounted at this path, or Pawl does not implement this part of Vault's API."));
  }
}
