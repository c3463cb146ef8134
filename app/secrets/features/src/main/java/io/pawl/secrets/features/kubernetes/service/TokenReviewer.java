// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.service;

import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.kubernetes.state.ServiceAccount;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates service account tokens through Kubernetes' TokenReview API. Calls never block, and
 * complete within seconds. Thread-safe.
 */
public interface TokenReviewer {
  /**
   * Returns the token's service account, or empty if the cluster does not vouch for the token.
   * Fails with {@code PROVIDER_UNAVAILABLE} if the cluster gives no verdict.
   *
   * @param audience that the token must have been issued for. If empty, the API server's own
   * @param reviewerJwt the cluster's reviewer token, if it has one
   */
  CompletableFuture<Optional<ServiceAccount>> review(
      String jwt, String audience, KubernetesConfig cluster, Optional<String> reviewerJwt);

  /** Fails with {@link IllegalArgumentException} if the URL or the CA is malformed. */
  CompletableFuture<?> check(KubernetesConfig cluster);
}
