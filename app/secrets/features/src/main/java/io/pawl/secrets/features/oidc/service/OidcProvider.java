// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.service;

import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The endpoints of OpenID providers. Calls never block, and complete within seconds. They fail with
 * {@code PROVIDER_UNAVAILABLE} if the provider cannot be used. Thread-safe.
 */
public interface OidcProvider {
  /** What a code was exchanged for. The ID token has not been verified. */
  record Tokens(String idToken, String accessToken) {
    /** Omits the tokens. */
    @Override
    public String toString() {
      return "tokens";
    }
  }

  /** Checks that the provider has the endpoints for the flow right now, bypassing any cache. */
  CompletableFuture<?> check(OidcConfig config);

  /** Where to send the user's browser. */
  CompletableFuture<String> authorizationUrl(
      RelyingParty client, Flow flow, String state, List<String> scopes);

  /** Redeems a code, which works only once. Fails with {@code LOGIN_FAILED} if it is refused. */
  CompletableFuture<Tokens> redeem(RelyingParty client, Flow flow, String code);

  /** The claims from the UserInfo endpoint, or empty if the provider has none. */
  CompletableFuture<Optional<Claims>> userInfo(OidcConfig config, Tokens tokens);
}
