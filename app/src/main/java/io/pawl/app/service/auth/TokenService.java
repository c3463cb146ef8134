// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.auth;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.io.BaseEncoding;
import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.AccessTable;
import io.pawl.domain.Command;
import io.pawl.domain.Command.ChangeAccess;
import io.pawl.domain.Page;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Done;
import io.pawl.domain.State;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.Permission;
import io.pawl.domain.access.Principal;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Entropy;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Issues, lists and revokes tokens. The cluster stores only their digests. */
public record TokenService(Entropy entropy) {
  private static final String PREFIX = "pawl_";
  private static final int SECRET_BYTES = 24;
  private static final Duration MAX_TTL = Duration.ofDays(36_525);
  private static final Duration LOGIN_TTL = Duration.ofHours(12);

  /** How many expiring tokens a principal keeps, so that logins cannot fill the disk. */
  private static final int MAX_EXPIRING_TOKENS = 100;

  /** How many tokens are checked for expiry whenever one is issued. */
  private static final int EXPIRY_SAMPLE_SIZE = 100;

  /** A new token, and the only copy of its secret. */
  public record Issued(String secret, Token token) {
    @Override
    public String toString() {
      return token.toString();
    }
  }

  /**
   * What a client may know about itself.
   *
   * @param token empty if it authenticated with a certificate
   * @param now this member's clock, in Unix milliseconds
   */
  public record Self(String name, boolean isOperator, Optional<Token> token, long now) {}

  /**
   * Issues a token.
   *
   * @param ttl zero for a token that never expires
   */
  public Operation<Issued> create(String name, boolean isOperator, Duration ttl) {
    checkArgument(
        !ttl.isNegative() && ttl.compareTo(MAX_TTL) <= 0,
        "A token's TTL must not exceed 100 years.");
    String secret = generateSecret();
    return Operation.readThenWrite(
            "token.create",
            Permission.OPERATOR,
            context -> issue(secret, Principal.client(name, isOperator), ttl, context))
        .withResources(isOperator ? name + " (operator)" : name);
  }

  /** Issues a token to the holder of a client certificate. */
  public Operation<Issued> login() {
    String secret = generateSecret();
    return Operation.readThenWrite(
            "token.login",
            Permission.SELF_SERVICE,
            context -> {
              if (!context.principal().isClient()) {
                throw new Fault(Sentinel.NOT_AUTHENTICATED, "This login requires TLS.");
              }
              return issue(secret, context.principal(), LOGIN_TTL, context);
            })
        .certificateOnly();
  }

  /** Generated once per request, so that every attempt stores the same digest. */
  private String generateSecret() {
    return PREFIX + BaseEncoding.base64Url().encode(entropy.nextBytes(SECRET_BYTES).array());
  }

  private static CompletableFuture<Issued> issue(
      String secret, Principal owner, Duration ttl, Context context) {
    long now = context.now();
    Token token =
        new Token(
            Token.digestOf(secret),
            owner.name(),
            owner.kind() == Principal.Kind.OPERATOR,
            now,
            ttl.isZero() ? 0 : now + ttl.toMillis());
    return context
        .blocking(
            () -> new AccessChange.CreateToken(token, toEvict(context.state().access(), token)))
        // The secret is never stored, so a client's retry must not replay an earlier result.
        .thenCompose(creation -> context.proposeFresh(new ChangeAccess(creation)))
        .thenApply(Result::orThrow)
        .thenApply(done -> new Issued(secret, token));
  }

  /**
   * Selects the tokens to evict: some expired ones, and the principal's oldest if it is over its
   * limit. A token never evicts one with a longer TTL.
   */
  private static List<Bytes> toEvict(AccessTable table, Token added) {
    List<Token> candidates =
        table.expiringTokens(added.principal()).items().stream()
            .filter(token -> token.ttlMillis() <= added.ttlMillis())
            .sorted(Comparator.comparing(Token::createdAt))
            .toList();
    int surplus =
        added.expiresAt() == 0 ? 0 : Math.max(0, candidates.size() - MAX_EXPIRING_TOKENS + 1);
    return Stream.concat(
            candidates.stream().limit(surplus),
            sample(table, added.digest()).filter(token -> token.isExpiredAt(added.createdAt())))
        .map(Token::digest)
        .distinct()
        .limit(AccessChange.MAX_EVICTED)
        .toList();
  }

  /** The tokens that follow a random digest, wrapping around at the end of the table. */
  private static Stream<Token> sample(AccessTable table, Bytes random) {
    return Stream.of(random, Bytes.EMPTY)
        .flatMap(after -> table.tokens(after, EXPIRY_SAMPLE_SIZE).items().stream())
        .limit(EXPIRY_SAMPLE_SIZE);
  }

  /** Lists the tokens whose digests follow {@code after}. */
  public Operation<Page<Token>> list(Bytes after) {
    return Operation.read(
            "token.list",
            Permission.OPERATOR,
            context ->
                context.blocking(() -> context.state().access().tokens(after, Page.MAX_ITEMS)))
        .evenIfAuditFails();
  }

  public Operation<Done> revoke(String id) {
    return Operation.readThenWrite(
            "token.revoke",
            Permission.OPERATOR,
            context ->
                context
                    .blocking(() -> find(id, context.state()))
                    .thenCompose(token -> revoke(token, context)))
        .withResources(id)
        .evenIfAuditFails();
  }

  /** An id is a prefix of the digest, so the token is the first one after it. */
  private static Optional<Token> find(String id, State state) {
    if (!BaseEncoding.base16().lowerCase().canDecode(id)) {
      return Optional.empty();
    }
    return state.access().tokens(Bytes.ofHex(id), 1).items().stream()
        .filter(token -> token.id().equals(id))
        .findFirst();
  }

  /** Revokes the token that the request presents. */
  public Operation<Done> revokeSelf() {
    return Operation.write(
        "token.revoke-self",
        Permission.SELF_SERVICE,
        context -> {
          Token token =
              context
                  .token()
                  .orElseThrow(
                      () -> new Fault(Sentinel.TOKEN_NOT_FOUND, "The request presents no token."));
          // A principal's tokens share one scope, so the client's key could replay another
          // revocation.
          return context.proposeFresh(revocation(token)).thenApply(Result::orThrow);
        });
  }

  private static CompletableFuture<Done> revoke(Optional<Token> token, Context context) {
    if (token.isEmpty()) {
      // An earlier attempt may be the reason why it is gone.
      Result earlier =
          context
              .earlierResult()
              .orElseThrow(() -> new Fault(Sentinel.TOKEN_NOT_FOUND, "No token has this id."));
      return completedFuture(earlier.orThrow());
    }
    return context.propose(revocation(token.get())).thenApply(Result::orThrow);
  }

  private static Command revocation(Token token) {
    return new ChangeAccess(new AccessChange.RevokeToken(token.digest()));
  }

  public Operation<Self> lookupSelf() {
    return Operation.read(
        "token.lookup-self",
        Permission.SELF_SERVICE,
        context -> {
          Principal self = context.principal();
          boolean isOperator = self.kind() != Principal.Kind.CLIENT;
          return completedFuture(new Self(self.name(), isOperator, context.token(), context.now()));
        });
  }
}
