// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features;

import com.google.common.base.Ticker;
import io.pawl.secrets.features.jwt.io.NimbusJwtVerifier;
import io.pawl.secrets.features.jwt.service.JwtVerifier;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.kubernetes.io.HttpTokenReviewer;
import io.pawl.secrets.features.kubernetes.io.LocalPod;
import io.pawl.secrets.features.kubernetes.service.TokenReviewer;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.kubernetes.state.ServiceAccount;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.io.ProviderFixture;
import io.pawl.secrets.features.oidc.io.NimbusOidcProvider;
import io.pawl.secrets.features.oidc.service.Flow;
import io.pawl.secrets.features.oidc.service.OidcProvider;
import io.pawl.secrets.features.oidc.service.OidcProvider.Tokens;
import io.pawl.secrets.features.oidc.service.RelyingParty;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** The real adapters, for members in virtual time: each call returns only when it is complete. */
public final class SynchronousProviders implements JwtVerifier, TokenReviewer, OidcProvider {
  private final ProviderClient client = ProviderFixture.CLIENT;
  private final JwtVerifier verifier = new NimbusJwtVerifier(client, Ticker.systemTicker());
  private final TokenReviewer reviewer = new HttpTokenReviewer(client, LocalPod.of(Map.of()));
  private final OidcProvider oidc = new NimbusOidcProvider(client, Ticker.systemTicker());
  private final Queue<Runnable> interruptions = new ArrayDeque<>();

  public Providers asFeature() {
    return new Providers(this, this, this);
  }

  /** Runs an action once, after the next call has its result and before it returns. */
  public void duringNextCall(Runnable action) {
    interruptions.add(action);
  }

  @Override
  public CompletableFuture<Optional<Claims>> verify(
      String jwt, SigningKeys keys, List<String> algorithms) {
    return await(verifier.verify(jwt, keys, algorithms));
  }

  @Override
  public CompletableFuture<?> check(SigningKeys keys) {
    return await(verifier.check(keys));
  }

  @Override
  public CompletableFuture<?> check(KubernetesConfig cluster) {
    return await(reviewer.check(cluster));
  }

  @Override
  public CompletableFuture<?> check(OidcConfig config) {
    return await(oidc.check(config));
  }

  @Override
  public CompletableFuture<String> authorizationUrl(
      RelyingParty party, Flow flow, String state, List<String> scopes) {
    return await(oidc.authorizationUrl(party, flow, state, scopes));
  }

  @Override
  public CompletableFuture<Tokens> redeem(RelyingParty party, Flow flow, String code) {
    return await(oidc.redeem(party, flow, code));
  }

  @Override
  public CompletableFuture<Optional<Claims>> userInfo(OidcConfig config, Tokens tokens) {
    return await(oidc.userInfo(config, tokens));
  }

  @Override
  public CompletableFuture<Optional<ServiceAccount>> review(
      String jwt, String audience, KubernetesConfig cluster, Optional<String> reviewerJwt) {
    return await(reviewer.review(jwt, audience, cluster, reviewerJwt));
  }

  private <T> CompletableFuture<T> await(CompletableFuture<T> call) {
    call.handle((value, failure) -> true).join();
    Optional.ofNullable(interruptions.poll()).ifPresent(Runnable::run);
    return call;
  }
}
