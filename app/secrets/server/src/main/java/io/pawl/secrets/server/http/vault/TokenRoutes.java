// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Sets;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenListing;
import io.pawl.secrets.server.service.access.TokenRef;
import io.pawl.secrets.server.service.access.TokenRequest;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code /v1/auth/token/}, and the login with a client certificate. */
public record TokenRoutes(TokenService tokens) {
  private static final String PATH = "/v1/auth/token/";
  private static final String NOT_REVOKED =
      "No token has this accessor, so nothing was revoked. If it is that of a secret ID, send it as secret_id_accessor to auth/METHOD/role/NAME/secret-id-accessor/destroy.";

  private record Lookup(
      String id,
      String accessor,
      String displayName,
      List<String> policies,
      Optional<List<String>> identityPolicies,
      @Nullable Map<String, String> meta,
      String path,
      boolean orphan,
      long numUses,
      long ttl,
      long creationTtl,
      long explicitMaxTtl,
      Optional<Long> period,
      boolean renewable,
      long creationTime,
      Instant issueTime,
      @Nullable Instant expireTime,
      String entityId,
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
      Optional<List<String>> identityPolicies,
      Map<String, String> metadata,
      long leaseDuration,
      boolean renewable,
      boolean orphan,
      long numUses,
      String entityId,
      String tokenType) {
    /** Omits the token. */
    @Override
    public String toString() {
      return "token " + accessor;
    }
  }

  /**
   * The token that a request concerns.
   *
   * @param secret echoed in the response, because clients such as {@code vault login} store it from
   *     there. Empty if the request has only the accessor
   */
  record Subject(TokenRef ref, String secret) {
    /** Omits the token. */
    @Override
    public String toString() {
      return "token" + ref.suffix();
    }
  }

  public void addTo(Routes routes) {
    routes.post("/v1/auth/cert/login", this::logIn);
    routes.post(PATH + "create", call -> tokens.derive(request(call)).map(TokenRoutes::issued));
    routes.post(
        PATH + "create-orphan",
        call -> tokens.deriveOrphan(request(call)).map(TokenRoutes::issued));
    routes.get(PATH + "lookup-self", call -> lookupSelf(call, Capability.READ));
    routes.post(PATH + "lookup-self", call -> lookupSelf(call, Capability.UPDATE));
    routes.get(PATH + "lookup", call -> lookupSelf(call, Capability.READ));
    routes.post(PATH + "lookup", this::lookupNamedOrSelf);
    routes.post(PATH + "lookup-accessor", this::lookup);
    routes.add(
        "LIST",
        PATH + "accessors",
        call -> TokenListing.accessors().map(keys -> VaultResponse.data(Map.of("keys", keys))));
    for (String suffix : List.of("", "-accessor", "-self")) {
      routes.post(PATH + "renew" + suffix, this::renew);
      routes.post(PATH + "revoke" + suffix, this::revoke);
    }
  }

  private Operation<Response> logIn(Call call) {
    String role = Fields.read(call, fields -> fields.string("name").orElse(""));
    return tokens.loginWithCertificate(role).map(TokenRoutes::certificateLogin);
  }

  private static TokenRequest request(Call call) {
    return Fields.read(
        call,
        fields -> {
          fields.require("type", "service");
          long lease = fields.millis("lease").orElse(0L);
          return new TokenRequest(
              requestedPolicies(fields),
              fields.flag("no_default_policy").orElse(false),
              fields.flag("no_parent").orElse(false),
              fields.millis("ttl").filter(ttl -> ttl > 0).orElse(lease),
              fields.millis("explicit_max_ttl").orElse(0L),
              fields.millis("period").orElse(0L),
              fields.flag("renewable").orElse(true),
              fields.number("num_uses").orElse(0L),
              fields
                  .nonEmpty("display_name")
                  .map(
                      name ->
                          ("token-" + name).replaceAll("[^a-zA-Z0-9]", "-").replaceAll("-$", ""))
                  .orElse("token"),
              fields.stringMap("meta").orElseGet(TreeMap::new));
        });
  }

  /**
   * The requested policies. If all names are blank, as from an unset shell variable, this selects
   * {@code default}, because an empty set would inherit all the creator's policies.
   */
  private static Set<PolicyName> requestedPolicies(Fields fields) {
    Set<PolicyName> named = fields.policies("policies").orElse(Set.of());
    boolean hasOnlyBlanks =
        named.isEmpty() && !fields.strings("policies").orElse(List.of()).isEmpty();
    return hasOnlyBlanks ? Set.of(PolicyName.DEFAULT) : named;
  }

  /** The token that a request concerns. The path's suffix says how the request identifies it. */
  static Subject subject(Call call, Fields fields) {
    if (call.path().endsWith("-self")) {
      fields.ignore("token");
      return new Subject(new TokenRef.Self(), call.token().orElse(""));
    }
    if (call.path().endsWith("-accessor")) {
      return new Subject(new TokenRef.ByAccessor(fields.identifier("accessor")), "");
    }
    String secret = fields.identifier("token");
    return new Subject(new TokenRef.ByDigest(Token.digestOf(secret)), secret);
  }

  private Operation<Response> lookupSelf(Call call, Capability capability) {
    checkArgument(
        call.parameter("token").isEmpty(),
        "A token must not be part of a URL. Send it in the body of POST auth/token/lookup.");
    return tokens
        .lookupSelf(call.path().substring(PATH.length()), capability)
        .map(lease -> lookup(call.token().orElse(""), lease));
  }

  private Operation<Response> lookupNamedOrSelf(Call call) {
    String named = Fields.read(call, fields -> fields.string("token").orElse(""));
    return named.isEmpty() ? lookupSelf(call, Capability.UPDATE) : lookup(call);
  }

  private Operation<Response> lookup(Call call) {
    Subject subject = Fields.read(call, fields -> subject(call, fields));
    return tokens.lookup(subject.ref()).map(lease -> lookup(subject.secret(), lease));
  }

  private Operation<Response> renew(Call call) {
    return Fields.read(
        call,
        fields -> {
          Subject subject = subject(call, fields);
          return tokens
              .renew(subject.ref(), fields.millis("increment").orElse(0L))
              .map(lease -> auth(subject.secret(), lease, lease.token().spec().metadata()));
        });
  }

  private Operation<Response> revoke(Call call) {
    TokenRef ref = Fields.read(call, fields -> subject(call, fields)).ref();
    if (ref instanceof TokenRef.ByAccessor) {
      return tokens
          .revoke(ref)
          .map(
              revoked ->
                  revoked.isPresent()
                      ? Response.of(204)
                      : VaultResponse.warnings(List.of(NOT_REVOKED)));
    }
    Operation<Response> revocation = VaultResponse.noContent(tokens.revoke(ref));
    return ref instanceof TokenRef.Self ? revocation.evenIfThrottled() : revocation;
  }

  /** The response to a login, or to the creation of a token. */
  public static Response issued(TokenService.Issued issued) {
    return auth(issued.secret(), issued.lease(), issued.token().spec().metadata());
  }

  private static Response certificateLogin(TokenService.Issued issued) {
    return auth(
        issued.secret(), issued.lease(), Map.of("cert_name", issued.token().identity().name()));
  }

  private static Response auth(
      String secret, TokenService.Lease lease, Map<String, String> metadata) {
    Token token = lease.token();
    Auth auth =
        new Auth(
            secret,
            token.accessor(),
            names(Sets.union(token.identity().policies(), lease.groupPolicies())),
            names(token.identity().policies()),
            groupPolicies(lease),
            metadata,
            lease.remainingSeconds(),
            token.spec().lifetime().renewable(),
            token.parent().isEmpty(),
            usesLeft(token),
            "",
            "service");
    return VaultResponse.auth(auth, lease.warnings());
  }

  private static Response lookup(String secret, TokenService.Lease lease) {
    Token token = lease.token();
    TokenSpec spec = token.spec();
    Lifetime lifetime = spec.lifetime();
    return VaultResponse.data(
        new Lookup(
            secret,
            token.accessor(),
            spec.displayName(),
            names(token.identity().policies()),
            groupPolicies(lease),
            spec.metadata().isEmpty() ? null : spec.metadata(),
            spec.login().map(login -> login.mountPath() + "login").orElse("auth/token/create"),
            token.parent().isEmpty(),
            usesLeft(token),
            lease.remainingSeconds(),
            lifetime.ttl() / 1000,
            lifetime.explicitMaxTtl() / 1000,
            Optional.of(lifetime.period() / 1000).filter(period -> period > 0),
            lifetime.renewable(),
            token.createdAt() / 1000,
            Instant.ofEpochMilli(token.createdAt()),
            token.expiry().map(Instant::ofEpochMilli).orElse(null),
            "",
            "service"));
  }

  /** As in Vault, 0 means any number, and -1 that the current request is the last one. */
  private static long usesLeft(Token token) {
    return token.isUsedUp() ? -1 : token.spec().maxUses() - token.uses();
  }

  private static Optional<List<String>> groupPolicies(TokenService.Lease lease) {
    return Optional.of(names(lease.groupPolicies())).filter(names -> !names.isEmpty());
  }

  private static List<String> names(Set<PolicyName> policies) {
    return policies.stream().map(PolicyName::value).sorted().toList();
  }
}
