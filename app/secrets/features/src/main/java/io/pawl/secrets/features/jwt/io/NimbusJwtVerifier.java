// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.io;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.features.login.io.ProviderClient.unavailable;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.jwk.JWKSet;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.features.jwt.service.JwtVerifier;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.state.Endpoint;
import java.net.http.HttpRequest;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Verifies signatures with Nimbus JOSE+JWT. It has its own key cache, because Nimbus' key sources
 * block while they fetch.
 */
public final class NimbusJwtVerifier implements JwtVerifier {
  /** How long a key remains valid after its provider has withdrawn it. */
  static final Duration KEY_LIFETIME = Duration.ofMinutes(5);

  /** Forged JWTs cannot cause more than one fetch per interval. */
  static final Duration FETCH_INTERVAL = Duration.ofSeconds(10);

  private final ProviderClient client;
  private final Executor executor;

  /** The result of each source's last successful fetch. A failed fetch does not evict it. */
  private final Cache<SigningKeys, List<VerificationKey>> known;

  /** Each source's recent fetch, whether it is in flight, has succeeded or has failed. */
  private final LoadingCache<SigningKeys, CompletableFuture<List<VerificationKey>>> fetches;

  private record DiscoveryDocument(String issuer, String jwksUri) {}

  /** Verifies signatures on the client's executor, because that can take milliseconds. */
  public NimbusJwtVerifier(ProviderClient client, Ticker ticker) {
    this.client = client;
    this.executor = client.executor();
    this.known = expiringAfter(KEY_LIFETIME, ticker).build();
    this.fetches = expiringAfter(FETCH_INTERVAL, ticker).build(CacheLoader.from(this::refresh));
  }

  private static CacheBuilder<Object, Object> expiringAfter(Duration lifetime, Ticker ticker) {
    return CacheBuilder.newBuilder().maximumSize(256).expireAfterWrite(lifetime).ticker(ticker);
  }

  @Override
  public CompletableFuture<Optional<Claims>> verify(
      String jwt, SigningKeys source, List<String> algorithms) {
    return CompletableFuture.supplyAsync(() -> parse(jwt), executor)
        .thenComposeAsync(
            parsed ->
                parsed
                    .filter(
                        jws ->
                            algorithms.isEmpty()
                                || algorithms.contains(jws.getHeader().getAlgorithm().getName()))
                    .map(jws -> verify(jws, source))
                    .orElse(completedFuture(Optional.empty())),
            executor);
  }

  private CompletableFuture<Optional<Claims>> verify(JWSObject jws, SigningKeys source) {
    List<VerificationKey> cached = requireNonNullElse(known.getIfPresent(source), List.of());
    Optional<Claims> claims = claimsIfSigned(jws, cached);
    if (claims.isPresent() || cached.stream().anyMatch(key -> key.isNamedBy(jws))) {
      return completedFuture(claims);
    }
    // The map view's computeIfAbsent would postpone the expiry on every hit.
    return fetches.getUnchecked(source).thenApplyAsync(keys -> claimsIfSigned(jws, keys), executor);
  }

  /** Refuses unsecured and encrypted JWTs. The parser's exceptions may quote the input. */
  private static Optional<JWSObject> parse(String jwt) {
    try {
      return Optional.of(JWSObject.parse(jwt));
    } catch (ParseException | RuntimeException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<Claims> claimsIfSigned(JWSObject jws, List<VerificationKey> keys) {
    try {
      return keys.stream().anyMatch(key -> key.signed(jws))
              && Json.read(jws.getPayload().toString()) instanceof Map<?, ?> json
          ? Optional.of(new Claims(json))
          : Optional.empty();
    } catch (Fault malformedPayload) {
      return Optional.empty();
    }
  }

  @Override
  public CompletableFuture<?> check(SigningKeys source) {
    return refresh(source)
        .thenAccept(
            keys -> checkArgument(!keys.isEmpty(), "The key set has no RSA or EC signing key."));
  }

  private CompletableFuture<List<VerificationKey>> refresh(SigningKeys source) {
    return load(source)
        .thenApply(
            keys -> {
              known.put(source, keys);
              return keys;
            });
  }

  private CompletableFuture<List<VerificationKey>> load(SigningKeys source) {
    if (source instanceof SigningKeys.Static keys) {
      return CompletableFuture.supplyAsync(
          () -> keys.pems().stream().map(VerificationKey::fromPem).toList(), executor);
    }
    CompletableFuture<Endpoint> keySet =
        source instanceof SigningKeys.Discovery discovery
            ? discover(discovery.issuer())
            : completedFuture(((SigningKeys.Jwks) source).endpoint());
    return keySet
        .thenCompose(endpoint -> client.send(endpoint, HttpRequest.Builder::GET))
        .thenApplyAsync(NimbusJwtVerifier::parseKeySet, executor);
  }

  /** Locates the key set as specified in OpenID Connect Discovery 1.0, section 4. */
  private CompletableFuture<Endpoint> discover(Endpoint issuer) {
    return client
        .send(issuer.resolve("/.well-known/openid-configuration"), HttpRequest.Builder::GET)
        .thenApply(
            reply -> {
              DiscoveryDocument document = reply.json(DiscoveryDocument.class);
              reply.requireIssuer(document.issuer(), issuer);
              if (!Endpoint.isValid(document.jwksUri())) {
                throw unavailable(reply.from(), "has a jwks_uri that is not an HTTPS URL");
              }
              return new Endpoint(document.jwksUri(), issuer.caPem());
            });
  }

  /** Parses a key set. An empty result is valid, and withdraws the provider's earlier keys. */
  private static List<VerificationKey> parseKeySet(ProviderClient.Reply reply) {
    String json = reply.content().decodeUtf8().orElse("");
    try {
      return JWKSet.parse(json).getKeys().stream()
          .flatMap(key -> VerificationKey.fromJwk(key).stream())
          .toList();
    } catch (ParseException | RuntimeException malformed) {
      throw unavailable(reply.from(), "did not send a JSON Web Key Set");
    }
  }
}
