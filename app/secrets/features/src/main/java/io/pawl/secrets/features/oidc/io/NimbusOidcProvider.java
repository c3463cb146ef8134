// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.io;

import static io.pawl.secrets.features.login.io.ProviderClient.unavailable;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.io.ProviderClient.Reply;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.oidc.service.Flow;
import io.pawl.secrets.features.oidc.service.OidcProvider;
import io.pawl.secrets.features.oidc.service.RelyingParty;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds and parses the protocol's messages with the Nimbus OIDC SDK, and sends them through {@link
 * ProviderClient}, because the SDK's own client blocks. Its exceptions may quote a token, so none
 * is kept as a cause.
 */
public final class NimbusOidcProvider implements OidcProvider {
  private static final Logger LOG = LoggerFactory.getLogger(NimbusOidcProvider.class);

  /** Anonymous clients cannot cause more than one fetch of the metadata per interval. */
  private static final Duration FETCH_INTERVAL = Duration.ofSeconds(10);

  private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,32}");
  private static final Pattern BEARER_TOKEN = Pattern.compile("[!-~]+");

  private final ProviderClient http;

  /** Each issuer's recent fetch, whether it is in flight, has succeeded or has failed. */
  private final LoadingCache<Endpoint, CompletableFuture<Metadata>> fetches;

  private record Metadata(
      Endpoint authorization, Endpoint token, Optional<Endpoint> userInfo, boolean acceptsBasic) {}

  public NimbusOidcProvider(ProviderClient http, Ticker ticker) {
    this.http = http;
    this.fetches =
        CacheBuilder.newBuilder()
            .maximumSize(256)
            .expireAfterWrite(FETCH_INTERVAL)
            .ticker(ticker)
            .build(CacheLoader.from(this::discover));
  }

  @Override
  public CompletableFuture<?> check(OidcConfig config) {
    fetches.invalidate(config.issuer());
    return metadata(config);
  }

  private CompletableFuture<Metadata> metadata(OidcConfig config) {
    return fetches.getUnchecked(config.issuer());
  }

  private CompletableFuture<Metadata> discover(Endpoint issuer) {
    return http.send(
            issuer.resolve(OIDCProviderConfigurationRequest.OPENID_PROVIDER_WELL_KNOWN_PATH),
            HttpRequest.Builder::GET)
        .thenApplyAsync(reply -> parseMetadata(issuer, reply), http.executor());
  }

  private static Metadata parseMetadata(Endpoint issuer, Reply reply) {
    OIDCProviderMetadata document =
        parse(reply, "OpenID provider metadata", OIDCProviderMetadata::parse);
    reply.requireIssuer(document.getIssuer().getValue(), issuer);
    List<ClientAuthenticationMethod> methods = document.getTokenEndpointAuthMethods();
    return new Metadata(
        endpoint(reply, "authorization_endpoint", document.getAuthorizationEndpointURI()),
        endpoint(reply, "token_endpoint", document.getTokenEndpointURI()),
        Optional.ofNullable(document.getUserInfoEndpointURI())
            .map(uri -> endpoint(reply, "userinfo_endpoint", uri)),
        methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC));
  }

  private static Endpoint endpoint(Reply metadata, String name, @Nullable URI uri) {
    if (uri == null || !Endpoint.isValid(uri.toString())) {
      throw unavailable(metadata.from(), "has no HTTPS URL as its " + name);
    }
    return new Endpoint(uri.toString(), metadata.from().caPem());
  }

  @Override
  public CompletableFuture<String> authorizationUrl(
      RelyingParty client, Flow flow, String state, List<String> scopes) {
    AuthenticationRequest.Builder request =
        new AuthenticationRequest.Builder(
                ResponseType.CODE,
                Scope.parse("openid " + String.join(" ", scopes)),
                new ClientID(client.config().clientId()),
                URI.create(flow.redirectUri()))
            .state(new State(state))
            .nonce(new Nonce(client.nonceOf(flow)))
            .codeChallenge(new CodeVerifier(client.codeVerifierOf(flow)), CodeChallengeMethod.S256);
    return metadata(client.config())
        .thenApply(metadata -> URI.create(metadata.authorization().url()))
        .thenApply(endpoint -> request.endpointURI(endpoint).build().toURI().toString());
  }

  @Override
  public CompletableFuture<Tokens> redeem(RelyingParty client, Flow flow, String code) {
    AuthorizationGrant grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code),
            URI.create(flow.redirectUri()),
            new CodeVerifier(client.codeVerifierOf(flow)));
    return metadata(client.config())
        .thenCompose(metadata -> requestTokens(metadata, client, grant))
        .thenApplyAsync(NimbusOidcProvider::parseTokens, http.executor());
  }

  private CompletableFuture<Reply> requestTokens(
      Metadata metadata, RelyingParty client, AuthorizationGrant grant) {
    ClientID id = new ClientID(client.config().clientId());
    Secret secret = new Secret(client.clientSecret());
    ClientAuthentication authentication =
        metadata.acceptsBasic()
            ? new ClientSecretBasic(id, secret)
            : new ClientSecretPost(id, secret);
    HTTPRequest message =
        new TokenRequest.Builder(URI.create(metadata.token().url()), authentication, grant)
            .build()
            .toHTTPRequest();
    return http.send(
        metadata.token(),
        request -> {
          message.getHeaderMap().forEach((name, values) -> request.header(name, values.get(0)));
          return request.POST(HttpRequest.BodyPublishers.ofString(message.getBody()));
        });
  }

  private static Tokens parseTokens(Reply reply) {
    if (reply.status() / 100 == 4) {
      String code = errorCode(reply);
      // Anyone can present an invalid code. Every other refusal concerns the operator.
      if (!code.equals("invalid_grant")) {
        LOG.warn(
            "The identity provider at {} refused Pawl's request ({}).", reply.from().url(), code);
      }
      String remedy =
          reply.status() == 429
              ? "It is limiting requests, so sign in again later."
              : "Sign in again. If that fails too, check oidc_client_id and oidc_client_secret.";
      throw LoginError.LOGIN_FAILED.fault("The provider refused the code (%s). %s", code, remedy);
    }
    OIDCTokens tokens =
        parse(reply, "tokens", json -> OIDCTokenResponse.parse(JSONObjectUtils.parse(json)))
            .getOIDCTokens();
    String accessToken = tokens.getAccessToken().getValue();
    if (tokens.getIDTokenString() == null || !BEARER_TOKEN.matcher(accessToken).matches()) {
      throw unavailable(reply.from(), "did not send an ID token and an access token");
    }
    return new Tokens(tokens.getIDTokenString(), accessToken);
  }

  private static String errorCode(Reply reply) {
    HTTPResponse response = new HTTPResponse(reply.status());
    response.setHeader("Content-Type", "application/json");
    response.setBody(reply.body().decodeUtf8().orElse(""));
    return Optional.ofNullable(ErrorObject.parse(response).getCode())
        .filter(ERROR_CODE.asMatchPredicate())
        .orElse("status " + reply.status());
  }

  @Override
  public CompletableFuture<Optional<Claims>> userInfo(OidcConfig config, Tokens tokens) {
    return metadata(config)
        .thenCompose(
            metadata ->
                metadata
                    .userInfo()
                    .map(endpoint -> userInfo(endpoint, tokens).thenApply(Optional::of))
                    .orElse(completedFuture(Optional.empty())));
  }

  private CompletableFuture<Claims> userInfo(Endpoint endpoint, Tokens tokens) {
    return http.send(
            endpoint, request -> request.header("Authorization", "Bearer " + tokens.accessToken()))
        .thenApplyAsync(
            reply -> parse(reply, "a user's claims", NimbusOidcProvider::parseClaims),
            http.executor());
  }

  /** Parses claims strictly, because the SDK would accept duplicate keys and malformed Unicode. */
  private static Claims parseClaims(String json) throws ParseException {
    if (Json.read(json) instanceof Map<?, ?> claims) {
      return new Claims(claims);
    }
    throw new ParseException("Not a JSON object.");
  }

  private interface Parser<T> {
    T parse(String json) throws ParseException;
  }

  private static <T> T parse(Reply reply, String expected, Parser<T> parser) {
    String json = reply.content().decodeUtf8().orElse("");
    try {
      return parser.parse(json);
    } catch (ParseException | RuntimeException malformed) {
      throw unavailable(reply.from(), "did not send " + expected);
    }
  }
}
