// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.service;

import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Verifies the signatures of JWTs. Calls never block, and complete within seconds. They fail with
 * {@code PROVIDER_UNAVAILABLE} if the keys cannot be obtained. Thread-safe.
 */
public interface JwtVerifier {
  /**
   * Returns the claims if one of the keys signed the JWT. It does not validate any claim.
   *
   * @param algorithms the acceptable ones; empty for any that suits the key
   */
  CompletableFuture<Optional<Claims>> verify(String jwt, SigningKeys keys, List<String> algorithms);

  /** Checks that the source has a usable key right now, bypassing any cache. */
  CompletableFuture<?> check(SigningKeys keys);
}
