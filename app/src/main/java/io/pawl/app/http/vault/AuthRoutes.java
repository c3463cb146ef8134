// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import io.pawl.app.http.Call;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.service.auth.TokenService;
import io.pawl.domain.access.Token;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/auth/}: certificate logins, and a client's own token. */
record AuthRoutes(TokenService tokens) {

  private record Lookup(
      String id,
      String accessor,
      String displayName,
      List<String> policies,
      long ttl,
      boolean renewable,
      @Nullable Instant expireTime,
      long creationTime,
      String type) {
    /** Omits the token. */
    @Override
    public String toString() {
      return "token " + accessor;
    }
  }

  private record Auth(
      String clientToken,
      String accessor,
      List<String> policies,
      List<String> tokenPolicies,
      Map<String, String> metadata,
      long leaseDuration,
      boolean renewable) {
    /** Omits the token. */
    @Override
    public String toString() {
      return "token " + accessor;
    }
  }

  void addTo(Routes routes) {
    VaultApi.write(routes, "/v1/auth/cert/login", call -> tokens.login().map(AuthRoutes::login));
    routes.get(
        "/v1/auth/token/lookup-self", call -> tokens.lookupSelf().map(self -> lookup(self, call)));
    VaultApi.write(
        routes,
        "/v1/auth/token/revoke-self",
        call -> tokens.revokeSelf().map(done -> Response.of(204)));
  }

  private static Response login(TokenService.Issued issued) {
    Token token = issued.token();
    List<String> policies = policies(token.operator());
    Auth auth =
        new Auth(
            issued.secret(),
            token.id(),
            policies,
            policies,
            Map.of("cert_name", token.principal()),
            token.ttlMillis() / 1000,
            false);
    return VaultResponse.of(200, null, auth);
  }

  /** {@code vault login TOKEN} stores the id that this returns. */
  private static Response lookup(TokenService.Self self, Call call) {
    Optional<Long> expiry = self.token().flatMap(Token::expiry);
    return VaultResponse.data(
        new Lookup(
            call.token().orElse(""),
            self.token().map(Token::id).orElse(""),
            self.name(),
            policies(self.isOperator()),
            expiry.map(at -> (at - self.now()) / 1000).orElse(0L),
            false,
            expiry.map(Instant::ofEpochMilli).orElse(null),
            self.token().map(Token::createdAt).orElse(0L) / 1000,
            "service"));
  }

  private static List<String> policies(boolean isOperator) {
    return List.of(isOperator ? "root" : "default");
  }
}
