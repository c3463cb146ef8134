// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.service;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.allOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Ascii;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.jwt.service.JwtLogin;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService.Attempt;
import io.pawl.secrets.features.login.service.LoginService.Verified;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.oidc.service.OidcProvider.Tokens;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.oidc.state.FlowId;
import io.pawl.secrets.features.oidc.state.FlowTable;
import io.pawl.secrets.features.oidc.state.OidcBinding;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The OIDC login method: the authorization code flow with PKCE. */
public record OidcLogin(
    JwtLogin jwt, ConfigService configs, OidcProvider provider, Entropy entropy) {
  /** How long a user may take at the provider. */
  private static final Duration FLOW_TTL = Duration.ofMinutes(10);

  private static final int MAX_CLIENT_SECRET_LENGTH = 4 << 10;

  /**
   * The parameters of the provider's redirect, and the client's own nonce.
   *
   * @param issuer who sent the redirect, if it says so (RFC 9207)
   */
  public record Callback(String state, String code, Optional<String> issuer, String clientNonce) {
    /** Omits the credentials. */
    @Override
    public String toString() {
      return "callback";
    }
  }

  /**
   * Replaces the configuration, provided that the provider's endpoints and keys can be obtained.
   */
  public Operation<Done> configure(Mount mount, OidcConfig config, String clientSecret) {
    checkArgument(
        clientSecret.length() <= MAX_CLIENT_SECRET_LENGTH,
        "oidc_client_secret must not exceed %s characters.",
        MAX_CLIENT_SECRET_LENGTH);
    return configs.put(
        mount,
        config,
        RelyingParty.withNewFlowKey(clientSecret, entropy),
        context ->
            context
                .resume(allOf(provider.check(config), jwt.verifier().check(config.jwt().keys())))
                .thenCompose(usable -> RedirectUris.checkConfig(mount, config, context)));
  }

  /** Starts a flow, and returns the provider's URL. Anyone may call this, so it stores nothing. */
  public Operation<String> start(Mount mount, String role, String redirectUri, String clientNonce) {
    Attempt attempt = new Attempt(mount, role, /* credential= */ "");
    return Operation.read(
            "login.start",
            Permission.PUBLIC,
            context ->
                relyingParty(attempt, context)
                    .thenCompose(
                        client -> start(attempt, client, redirectUri, clientNonce, context)))
        .certificateOnly()
        .auditOnlyIfDenied();
  }

  private CompletableFuture<String> start(
      Attempt attempt,
      RelyingParty client,
      String redirectUri,
      String clientNonce,
      Context context) {
    Role role = JwtLogin.roleOf(attempt, client.config().jwt(), context);
    OidcBinding binding = requireAllowed(redirectUri, role);
    Bytes random = Bytes.wrap(entropy.nextBytes(FlowId.RANDOM_LENGTH).array());
    Flow flow =
        new Flow(new FlowId(context.now() + FLOW_TTL.toMillis(), random), role.name(), redirectUri);
    String state = client.stateOf(flow, clientNonce);
    return context.resume(provider.authorizationUrl(client, flow, state, binding.scopes()));
  }

  /** Finishes a flow that any member has started. */
  public Operation<TokenService.Issued> finish(Mount mount, Callback callback) {
    Attempt attempt = new Attempt(mount, "", callback.state());
    // Pass a barrier first: a stale configuration could send the code to an untrusted provider.
    return jwt.logins().login(attempt, new Verifier(attempt, callback)::verify).afterBarrier();
  }

  private CompletableFuture<RelyingParty> relyingParty(Attempt attempt, Context context) {
    OidcConfig config = (OidcConfig) attempt.config(context);
    return configs
        .decrypt(attempt.mount(), config, context)
        .thenApply(secret -> new RelyingParty(config, secret.orElseThrow()));
  }

  private static OidcBinding requireAllowed(String redirectUri, Role role) {
    OidcBinding binding = (OidcBinding) role.binding();
    require(
        binding.redirectUris().contains(redirectUri),
        "%s is not among the allowed_redirect_uris of role %s. Ask an operator to add it."
            .formatted(Ascii.truncate(redirectUri, 200, "..."), role.name()));
    return binding;
  }

  private static void require(boolean condition, String detail) {
    if (!condition) {
      throw LoginError.LOGIN_FAILED.fault(detail);
    }
  }

  /** Verifies one callback. The pipeline may run it again, but the code is redeemed only once. */
  private final class Verifier {
    private final Attempt attempt;
    private final Callback callback;
    private @Nullable CompletableFuture<Tokens> redemption;

    Verifier(Attempt attempt, Callback callback) {
      this.attempt = attempt;
      this.callback = callback;
    }

    CompletableFuture<Verified> verify(Context.Login context) {
      return relyingParty(attempt, context)
          .thenCompose(
              client -> {
                Flow flow = pendingFlow(client, context);
                return RedirectUris.checkLogin(
                        attempt.mount(), client.config(), flow.redirectUri(), context)
                    .thenCompose(checked -> redeem(client, flow, context));
              });
    }

    private CompletableFuture<Verified> redeem(
        RelyingParty client, Flow flow, Context.Login context) {
      Role role = attempt.roleNamed(flow.role().value(), context);
      OidcBinding binding = requireAllowed(flow.redirectUri(), role);
      if (redemption == null) {
        redemption = provider.redeem(client, flow, callback.code());
      }
      return context
          .resume(redemption)
          .thenCompose(
              tokens -> claims(tokens, client.config(), client.nonceOf(flow), binding, context))
          .thenApply(
              claims ->
                  JwtLogin.accept(
                      attempt,
                      role,
                      claims,
                      token -> new FlowChange.Complete(flow.id(), token),
                      context));
    }

    private Flow pendingFlow(RelyingParty client, Context context) {
      Optional<Flow> flow = client.flowOf(callback.state(), callback.clientNonce());
      require(
          flow.isPresent(),
          "The state is from another client or login method, or predates a new configuration. Sign in again.");
      FlowId id = flow.orElseThrow().id();
      require(context.now() < id.expiresAt(), "The state has expired. Sign in again.");
      require(
          !FlowTable.contains(context.state(), id),
          "This state has already been used. Sign in again.");
      require(
          callback.issuer().stream().allMatch(client.config().issuer().url()::equals),
          "The code comes from another issuer (iss) than the one that was asked. Sign in again.");
      require(
          !callback.code().isBlank(),
          "The provider sent no code, so it has refused the login. Check its log.");
      return flow.orElseThrow();
    }
  }

  /** The claims of the ID token, and those from the UserInfo endpoint if the role needs more. */
  private CompletableFuture<Claims> claims(
      Tokens tokens, OidcConfig config, String nonce, OidcBinding role, Context context) {
    return jwt.claimsOf(tokens.idToken(), config.jwt(), context)
        .thenCompose(
            signed -> {
              JwtLogin.refuseIf(config.violation(signed, nonce));
              return role.rules().findsAllIn(signed) && role.mapping().findsAllIn(signed)
                  ? completedFuture(signed)
                  : context
                      .resume(provider.userInfo(config, tokens))
                      .thenApply(more -> more.map(it -> merge(signed, it)).orElse(signed));
            });
  }

  private static Claims merge(Claims signed, Claims userInfo) {
    require(
        userInfo.string("sub").equals(signed.string("sub")),
        "The provider's UserInfo endpoint describes another subject (sub) than the ID token.");
    return signed.completedBy(userInfo);
  }
}
