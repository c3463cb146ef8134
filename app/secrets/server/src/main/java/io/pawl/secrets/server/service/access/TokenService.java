// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.io.BaseEncoding;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;

/** Issues, renews and revokes tokens. The cluster stores only their digests. */
public record TokenService(Entropy entropy) {
  private static final String PATH = TokenMount.PATH;
  private static final String SECRET_PREFIX = "pawl_";
  private static final int SECRET_BYTES = 24;
  private static final Duration CERTIFICATE_LOGIN_TTL = Duration.ofHours(12);

  /**
   * A token, as of a moment on this member's clock.
   *
   * @param groupPolicies what its groups grant at that moment
   * @param now in Unix milliseconds
   * @param warnings of the request that has just issued or renewed it
   */
  public record Lease(
      Token token, SortedSet<PolicyName> groupPolicies, long now, List<String> warnings) {
    static Lease of(Token token, long now, Context context) {
      return new Lease(
          token, token.identity().groupPolicies(context.unguardedState()), now, List.of());
    }

    private Lease with(Warnings added) {
      return new Lease(token, groupPolicies, now, added.toList());
    }

    /** The seconds until it expires, or 0 if it never does. */
    public long remainingSeconds() {
      return token.expiry().map(at -> Math.max(0, at - now) / 1000).orElse(0L);
    }
  }

  /** A new token, and the only copy of its secret. */
  public record Issued(String secret, Lease lease) {
    public static Issued of(String secret, Token token, Context context) {
      return new Issued(secret, Lease.of(token, token.createdAt(), context));
    }

    public Issued with(Warnings warnings) {
      return new Issued(secret, lease.with(warnings));
    }

    public Token token() {
      return lease.token();
    }

    @Override
    public String toString() {
      return token().toString();
    }
  }

  /**
   * Issues a token to an application, which may be new. It has no parent.
   *
   * @param policies in addition to {@code default} and its own, unless it is an operator
   * @param ttl in milliseconds, or 0 if it never expires
   */
  public Operation<Issued> create(
      String name, boolean isOperator, Set<PolicyName> policies, long ttl) {
    String secret = generateSecret();
    return issuing(
            "token.create",
            Permission.OPERATOR,
            context ->
                context
                    .blocking(() -> application(name, context))
                    .thenCompose(
                        application -> {
                          Identity identity =
                              Identity.named(application.name(), isOperator).plus(policies);
                          Warnings warnings =
                              application.warnings().ifUnknown(policies, context.unguardedState());
                          return issue(
                                  secret, TokenSpec.of(identity, ttl), Optional.empty(), context)
                              .thenApply(issued -> issued.with(warnings));
                        }))
        .afterBarrier()
        .withResources(name + (isOperator ? " (operator)" : ""), accessorOf(secret));
  }

  private record Application(String name, Warnings warnings) {}

  private static Application application(String name, Context.Read context) {
    NameResolver resolver = new NameResolver(Principals.of(context));
    NamedPrincipal found = resolver.resolveApplication(name);
    return new Application(
        found.name(),
        new Warnings()
            .ifPresent(resolver.noticeIfNew(found))
            .ifDenied(found, context.unguardedState()));
  }

  /** Issues a token with the caller's policies or some of them. It is a child of the caller's. */
  public Operation<Issued> derive(TokenRequest request) {
    return derive(PATH + "create", request, true);
  }

  /** Like {@link #derive(TokenRequest)}, for a token that outlives the caller's. */
  public Operation<Issued> deriveOrphan(TokenRequest request) {
    return derive(PATH + "create-orphan", request, false);
  }

  private Operation<Issued> derive(String path, TokenRequest request, boolean mayBeChild) {
    String secret = generateSecret();
    String accessor = accessorOf(secret);
    return issuing(
            "token.create",
            Permission.on(path, Capability.UPDATE),
            context -> {
              boolean hasSudo = context.permits(Permission.on(path, Capability.SUDO));
              checkArgument(
                  hasSudo || !request.isOrphan(),
                  "root or sudo privileges required to create orphan token.");
              checkArgument(
                  hasSudo || request.period() == 0,
                  "root or sudo privileges required to create periodic token.");
              checkArgument(
                  context.token().filter(Token::hasUseLimit).isEmpty(),
                  "restricted use token cannot generate child tokens.");
              // Revoking a person's tokens must end the access that their groups gave them.
              checkArgument(
                  hasSudo || mayBeChild || self(context).memberships().isEmpty(),
                  "A token that belongs to groups needs sudo to create an orphan. Create a child instead.");
              Optional<Bytes> parent =
                  context
                      .token()
                      .filter(token -> mayBeChild && !request.isOrphan())
                      .map(Token::digest);
              TokenSpec spec = specify(request, accessor, hasSudo, context);
              Warnings warnings = request.warnings(spec.lifetime(), context.unguardedState());
              return issue(secret, spec, parent, context)
                  .thenApply(issued -> issued.with(warnings));
            })
        // Otherwise, a member that lags would warn that a new policy does not exist.
        .afterBarrier()
        .withResources(accessor);
  }

  /**
   * A derived token acts for its creator, so that creating tokens escapes neither {@code pawl deny}
   * nor any limit. The exception is a token that an operator hands to an application, which is a
   * principal of its own.
   */
  private static TokenSpec specify(
      TokenRequest request, String accessor, boolean hasSudo, Context.Read context) {
    Identity creator = self(context);
    SortedSet<PolicyName> policies = request.policiesFor(creator.policies(), hasSudo);
    boolean isRoot = policies.contains(PolicyName.ROOT);
    boolean isDelegated =
        context.permits(Permission.OPERATOR) && !request.policies().isEmpty() && !isRoot;
    return new TokenSpec(
        new Identity(
            isDelegated ? PATH + accessor : creator.name(),
            policies,
            request.membershipsFor(creator, hasSudo),
            creator
                .person()
                .filter(it -> !isDelegated)
                .map(it -> request.policies().isEmpty() ? it : it.restricted())),
        request.lifetime(
            isRoot,
            context.token().flatMap(Token::expiry).isPresent(),
            TokenMount.get(context.state()).settings()),
        request.maxUses(),
        request.displayName(),
        request.metadata(),
        Optional.empty());
  }

  /** A caller without a credential, on a node without TLS, counts as an operator. */
  private static Identity self(Context.Read context) {
    return context.identity().orElseGet(() -> Identity.named("operator", true));
  }

  /**
   * Issues a token to the holder of a client certificate.
   *
   * @param role that the client asks for, or empty
   */
  public Operation<Issued> loginWithCertificate(String role) {
    String secret = generateSecret();
    return issuing(
            "token.login",
            Permission.CLIENT,
            context -> {
              Identity client =
                  context
                      .identity()
                      .orElseThrow(
                          () -> ApiError.NOT_AUTHENTICATED.fault("This login requires TLS."));
              requireOwnRole(role, client);
              TokenSpec spec = TokenSpec.of(client, CERTIFICATE_LOGIN_TTL.toMillis());
              return issue(secret, spec, Optional.empty(), context);
            })
        .withResources(accessorOf(secret))
        .afterBarrier()
        .certificateOnly();
  }

  /**
   * Rejects a role other than the certificate's name, since the client may expect it to restrict
   * permissions.
   */
  private static void requireOwnRole(String role, Identity client) {
    checkArgument(
        role.isEmpty() || role.equals(client.name()),
        "Pawl has no certificate roles. Omit name, or set it to the certificate's name, %s.",
        client.name());
  }

  private static String accessorOf(String secret) {
    return Token.accessorOf(Token.digestOf(secret));
  }

  /** Generates a token's secret. Call it once per request, so all attempts store one digest. */
  public String generateSecret() {
    return SECRET_PREFIX + BaseEncoding.base64Url().encode(entropy.nextBytes(SECRET_BYTES).array());
  }

  /** The secret is never stored, so a client's retry must not replay an earlier result. */
  private static Operation<Issued> issuing(
      String name, Permission permission, Operation.Body<Context.Write, Issued> body) {
    return Operation.write(name, permission, body).ignoringIdempotencyKey();
  }

  private static CompletableFuture<Issued> issue(
      String secret, TokenSpec spec, Optional<Bytes> parent, Context.Write context) {
    TokenSpec attributed = spec.createdBy(creatorsOf(spec, context));
    Token token = Token.issue(Token.digestOf(secret), attributed, parent, context.now());
    return context
        .proposeOrFail(new TokenChange.Create(token))
        .thenApply(done -> Issued.of(secret, token, context));
  }

  /** Inherited by a token for the caller itself, so that creating an orphan hides nothing. */
  private static List<String> creatorsOf(TokenSpec spec, Context.Read context) {
    return context
        .token()
        .filter(own -> own.identity().name().equals(spec.identity().name()))
        .map(own -> own.spec().creators())
        .orElseGet(context::creators);
  }

  /**
   * Describes the caller's token. A caller without one is described as if it had one.
   *
   * @param endpoint below {@code auth/token/}, on which the request needs the capability
   */
  public Operation<Lease> lookupSelf(String endpoint, Capability capability) {
    return Operation.read(
        "token.lookup-self",
        Permission.on(PATH + endpoint, capability),
        context -> completedFuture(Lease.of(ownToken(context), context.now(), context)));
  }

  private static Token ownToken(Context.Read context) {
    if (context.token().isPresent()) {
      return context.token().get();
    }
    return Token.issue(Token.digestOf(""), TokenSpec.of(self(context), 0), Optional.empty(), 0);
  }

  public Operation<Lease> lookup(TokenRef ref) {
    return Operation.read(
            "token.lookup" + ref.suffix(),
            permission("lookup", ref),
            context ->
                findValid(ref, context).thenApply(token -> Lease.of(token, context.now(), context)))
        .withResources(ref.resources());
  }

  /**
   * Extends a token's TTL, as far as its maximum TTL allows.
   *
   * @param increment in milliseconds from now, or 0 for the token's own TTL
   */
  public Operation<Lease> renew(TokenRef ref, long increment) {
    return Operation.readThenWrite(
            "token.renew" + ref.suffix(),
            permission("renew", ref),
            context ->
                findValid(ref, context).thenCompose(token -> renew(token, increment, context)))
        .withResources(ref.resources())
        .ignoringIdempotencyKey();
  }

  private static CompletableFuture<Lease> renew(
      Token token, long increment, Context.Write context) {
    long now = context.now();
    RenewalCheck.requireAllowedByRole(token, now, increment, context.state());
    Token renewed = token.renewed(now, increment);
    long requested = token.spec().lifetime().extension(increment);
    Warnings warnings =
        new Warnings()
            .ifCapped("TTL", requested, renewed.expiry().map(at -> at - now).orElse(requested));
    return context
        .proposeOrFail(new TokenChange.Renew(token.digest(), now, increment))
        .thenApply(done -> Lease.of(renewed, now, context).with(warnings));
  }

  static CompletableFuture<Token> findValid(TokenRef ref, Context.Read context) {
    return ref.find(context)
        .thenApply(found -> TokenRef.requireUsable(found, context.unguardedState(), context.now()));
  }

  /** Revokes a token and its descendants. The result is empty if there is no such token. */
  public Operation<Optional<Done>> revoke(TokenRef ref) {
    String name = "token.revoke" + ref.suffix();
    if (ref instanceof TokenRef.Self) {
      // Skip the barrier, so that a token which has revoked itself is not checked again. All tokens
      // of a principal share one scope, so the client's key could replay another revocation.
      return Operation.write(name, permission("revoke", ref), TokenService::revokeSelf)
          .ignoringIdempotencyKey();
    }
    return Operation.removal(
            name,
            permission("revoke", ref),
            context -> ref.find(context).thenApply(TokenService::revocation))
        .withResources(ref.resources())
        .evenIfAuditFails();
  }

  private static CompletableFuture<Optional<Done>> revokeSelf(Context.Write context) {
    return revocation(context.token())
        .map(command -> context.proposeOrFail(command).thenApply(Optional::of))
        .orElse(completedFuture(Optional.empty()));
  }

  private static Optional<Command> revocation(Optional<Token> found) {
    return found
        .filter(token -> !token.isRevoked())
        .map(token -> new TokenChange.Revoke(token.digest()));
  }

  private static Permission permission(String verb, TokenRef ref) {
    return Permission.on(PATH + verb + ref.suffix(), Capability.UPDATE);
  }
}
