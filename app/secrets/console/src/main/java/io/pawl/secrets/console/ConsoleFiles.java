// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.console;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.io.Files;
import com.google.common.io.Resources;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.SessionCookie;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The web console. Its files hold no data, so every node serves them to anyone. They are loaded
 * from a fixed list at startup: a request selects an entry of a map, and never forms a path.
 */
public final class ConsoleFiles {
  private static final String PAGE = "index.html";

  private static final List<String> NAMES =
      List.of(
          PAGE,
          "logo.svg",
          "styles/base.css",
          "styles/components.css",
          "styles/secrets.css",
          "styles/tables.css",
          "styles/views.css",
          "main.js",
          "lib/api.js",
          "lib/collection.js",
          "lib/dialog.js",
          "lib/dom.js",
          "lib/format.js",
          "lib/json.js",
          "lib/route.js",
          "lib/settings.js",
          "lib/transfer.js",
          "lib/warnings.js",
          "lib/widgets.js",
          "access/access.js",
          "access/explain.js",
          "access/groups.js",
          "access/methods.js",
          "access/policies.js",
          "access/principals.js",
          "access/roles.js",
          "access/tokens.js",
          "cluster/chart.js",
          "cluster/cluster.js",
          "cluster/health.js",
          "cluster/traffic.js",
          "keys/keys.js",
          "keys/registry.js",
          "secrets/content.js",
          "secrets/diff.js",
          "secrets/directory.js",
          "secrets/dotenv.js",
          "secrets/editor.js",
          "secrets/metadata.js",
          "secrets/mounts.js",
          "secrets/row.js",
          "secrets/secret.js",
          "secrets/secrets.js",
          "secrets/store.js",
          "secrets/transit.js",
          "secrets/value.js",
          "session/oidc.js",
          "session/permissions.js",
          "session/session.js",
          "session/sign-in.js");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /** Requires Trusted Types but allows no policy, so no string can be parsed as HTML or code. */
  private static final String CONTENT_SECURITY_POLICY =
      String.join(
          "; ",
          "default-src 'none'",
          "script-src 'self'",
          "style-src 'self'",
          "img-src 'self'",
          "connect-src 'self'",
          "worker-src 'none'",
          "base-uri 'none'",
          "form-action 'none'",
          "frame-ancestors 'none'",
          "require-trusted-types-for 'script'",
          "trusted-types 'none'");

  private static final Map<String, Asset> ASSETS = Maps.toMap(NAMES, Asset::load);

  private record Asset(String type, Bytes content, String etag) {
    static Asset load(String name) {
      try {
        byte[] content = Resources.toByteArray(Resources.getResource(ConsoleFiles.class, name));
        return new Asset(
            requireNonNull(TYPES.get(Files.getFileExtension(name))),
            Bytes.wrap(content),
            "\"%s\"".formatted(Hashing.sha256().hashBytes(content)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    Response toResponse() {
      return Response.of(200, type, content);
    }
  }

  private ConsoleFiles() {}

  public static Routes routes() {
    Routes routes = new Routes(ConsoleFiles::claims, (call, fault) -> Response.problem(fault));
    routes.get("/", call -> redirectToPage());
    routes.get("/ui", call -> redirectToPage());
    routes.get("/ui/", call -> page());
    routes.get("/ui/vault/auth/*/oidc/callback", call -> page());
    routes.get("/ui/*", ConsoleFiles::asset);
    routes.put("/ui/session", call -> serve(SessionCookie.store(call)));
    routes.delete("/ui/session", call -> serve(SessionCookie.clear(call)));
    return routes;
  }

  private static boolean claims(Call call) {
    return call.path().equals("/") || call.path().equals("/ui") || call.path().startsWith("/ui/");
  }

  private static Operation<Response> page() {
    return serve(requireNonNull(ASSETS.get(PAGE)).toResponse());
  }

  private static Operation<Response> redirectToPage() {
    return serve(Response.of(302).with("location", "/ui/"));
  }

  /** A browser may cache a file but must revalidate it, so an upgrade takes effect on reload. */
  private static Operation<Response> asset(Call call) {
    Asset asset = ASSETS.get(call.wildcard());
    if (asset == null) {
      return Routes.refuse(RequestError.REQUEST_MALFORMED, "The console has no such file.");
    }
    boolean isCached = call.header("If-None-Match").equals(Optional.of(asset.etag()));
    Response response = isCached ? Response.of(304) : asset.toResponse();
    return serve(response.with("cache-control", "no-cache").with("etag", asset.etag()));
  }

  private static Operation<Response> serve(Response response) {
    response
        .with("content-security-policy", CONTENT_SECURITY_POLICY)
        .with("cross-origin-opener-policy", "same-origin")
        .with("referrer-policy", "no-referrer")
        .with("x-content-type-options", "nosniff");
    return Operation.localRead("console", Permission.PUBLIC, context -> completedFuture(response))
        .auditOnlyIfDenied();
  }
}
