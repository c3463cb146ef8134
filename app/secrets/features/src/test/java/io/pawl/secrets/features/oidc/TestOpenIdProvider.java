// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc;

import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.sun.net.httpserver.HttpExchange;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A strict OpenID provider with one client and one user, whom it never asks for a password. */
public final class TestOpenIdProvider {
  public static final String CLIENT_ID = "pawl";
  public static final String CLIENT_SECRET = "client-secret-4711";
  public static final String DISCOVERY = "/.well-known/openid-configuration";

  /** The claims of the next ID tokens. They override the nonce too. */
  public final Map<String, Object> claims = new ConcurrentHashMap<>();

  final Map<String, Object> metadata = new ConcurrentHashMap<>();
  volatile TestIssuer signer = TestIssuer.ec("1");

  private final Endpoint issuer;
  private final Map<String, Map<String, String>> requestsByCode = new ConcurrentHashMap<>();

  public TestOpenIdProvider(TestProvider server) {
    this(server, "");
  }

  /** A further provider on the same server, below a path. */
  TestOpenIdProvider(TestProvider server, String path) {
    issuer = server.endpoint(path);
    claims.putAll(
        Map.of(
            "iss",
            issuer.url(),
            "aud",
            CLIENT_ID,
            "exp",
            1L << 40,
            "sub",
            "dana",
            "groups",
            List.of("developers")));
    metadata.put("issuer", issuer.url());
    metadata.put("subject_types_supported", List.of("public"));
    metadata.put("jwks_uri", issuer.url() + "/keys");
    for (String name : List.of("authorization", "token", "userinfo")) {
      metadata.put(name + "_endpoint", issuer.url() + "/" + name);
    }
    server.on(path + DISCOVERY, reply(200, metadata));
    server.on(path + "/keys", reply(200, Map.of("keys", List.of(signer.jwk()))));
    server.on(path + "/authorization", this::redirect);
    server.on(path + "/token", this::redeem);
  }

  /** The fields of {@code auth/MOUNT/config}. The default role is {@code people}. */
  public Map<String, String> config() {
    return Map.of(
        "oidc_discovery_url",
        issuer.url(),
        "oidc_discovery_ca_pem",
        issuer.caPem(),
        "oidc_client_id",
        CLIENT_ID,
        "oidc_client_secret",
        CLIENT_SECRET,
        "default_role",
        "people");
  }

  /** Signs the user in, and returns where the browser is sent next. */
  public URI authorize(URI url) {
    Map<String, String> request = parameters(url.getRawQuery());
    assertThat(request)
        .containsEntry("client_id", CLIENT_ID)
        .containsEntry("response_type", "code")
        .containsEntry("code_challenge_method", "S256");
    String code = UUID.randomUUID().toString();
    requestsByCode.put(code, request);
    return URI.create(
        "%s?state=%s&code=%s&iss=%s"
            .formatted(request.get("redirect_uri"), request.get("state"), code, issuer.url()));
  }

  private void redirect(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().add("Location", authorize(exchange.getRequestURI()).toString());
    reply(302, "").handle(exchange);
  }

  private void redeem(HttpExchange exchange) throws IOException {
    Map<String, String> form =
        parameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    Map<String, String> request = requestsByCode.remove(form.get("code"));
    String basic =
        "Basic " + BaseEncoding.base64().encode((CLIENT_ID + ":" + CLIENT_SECRET).getBytes(UTF_8));
    if (!basic.equals(exchange.getRequestHeaders().getFirst("Authorization"))
        && !CLIENT_SECRET.equals(form.get("client_secret"))) {
      reply(401, Map.of("error", "invalid_client")).handle(exchange);
    } else if (request == null || !matches(request, form)) {
      reply(400, Map.of("error", "invalid_grant")).handle(exchange);
    } else {
      Map<String, Object> payload = new HashMap<>(claims);
      payload.putIfAbsent("nonce", request.get("nonce"));
      reply(
              200,
              Map.of(
                  "id_token",
                  signer.sign(payload),
                  "access_token",
                  "access",
                  "token_type",
                  "Bearer"))
          .handle(exchange);
    }
  }

  private static boolean matches(Map<String, String> request, Map<String, String> form) {
    byte[] challenge =
        Hashing.sha256().hashString(form.getOrDefault("code_verifier", ""), UTF_8).asBytes();
    return BaseEncoding.base64Url()
            .omitPadding()
            .encode(challenge)
            .equals(request.get("code_challenge"))
        && Objects.equals(request.get("redirect_uri"), form.get("redirect_uri"));
  }

  static Map<String, String> parameters(String query) {
    return Maps.transformValues(
        Splitter.on('&').withKeyValueSeparator('=').split(query),
        value -> URLDecoder.decode(value, UTF_8));
  }
}
