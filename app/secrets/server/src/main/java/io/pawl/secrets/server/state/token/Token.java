// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A bearer token. The cluster stores only a digest of the secret, so a disk or a backup reveals no
 * usable token. Times are in Unix milliseconds, from the clocks of the serving members.
 *
 * @param digest the SHA-256 hash of the secret
 * @param parent the digest of the token that created it. A token is valid only while all its
 *     ancestors are
 * @param uses how many requests it has served. Counted only if they are limited
 */
public record Token(
    Bytes digest,
    TokenSpec spec,
    Optional<Bytes> parent,
    long createdAt,
    long expiresAt,
    long uses) {
  public static final int DIGEST_LENGTH = 32;

  /** The expiry of a revoked token, which is in the past by any clock. */
  private static final long REVOKED = 0;

  /** The number of digest bytes in an accessor. */
  private static final int ACCESSOR_LENGTH = 12;

  /** How long a token outlives its last use, so that the request can finish. */
  private static final long LAST_USE_MILLIS = 60_000;

  public Token {
    requireDigest(digest);
    parent.ifPresent(Token::requireDigest);
    checkArgument(createdAt >= 0 && expiresAt >= 0 && uses >= 0, "Negative time or use count.");
  }

  public static Token issue(Bytes digest, TokenSpec spec, Optional<Bytes> parent, long now) {
    return new Token(digest, spec, parent, now, spec.lifetime().expiry(now, now, 0), 0);
  }

  /** Hashes a token's secret for storage and lookup. */
  public static Bytes digestOf(String secret) {
    return Bytes.wrap(Hashing.sha256().hashString(secret, StandardCharsets.UTF_8).asBytes());
  }

  public static void requireDigest(Bytes digest) {
    checkArgument(
        digest.length() == DIGEST_LENGTH, "A token digest must be %s bytes long.", DIGEST_LENGTH);
  }

  /** The public id of a token, which does not help to guess its secret. */
  public static String accessorOf(Bytes digest) {
    return digest.prefix(ACCESSOR_LENGTH).toHex();
  }

  public static boolean isAccessor(String text) {
    return text.length() == 2 * ACCESSOR_LENGTH
        && BaseEncoding.base16().lowerCase().canDecode(text);
  }

  public String accessor() {
    return accessorOf(digest);
  }

  public Token createdBy(List<String> creators) {
    return new Token(digest, spec.createdBy(creators), parent, createdAt, expiresAt, uses);
  }

  public Identity identity() {
    return spec.identity();
  }

  public Optional<Long> expiry() {
    return expiresAt == Lifetime.NEVER ? Optional.empty() : Optional.of(expiresAt);
  }

  boolean isExpiredAt(long millis) {
    return isRevoked() || expiresAt <= millis;
  }

  public boolean isRevoked() {
    return expiresAt == REVOKED;
  }

  public boolean hasUseLimit() {
    return spec.maxUses() > 0;
  }

  /** Whether it can serve no further request. The ones that it has admitted may still finish. */
  public boolean isUsedUp() {
    return hasUseLimit() && uses >= spec.maxUses();
  }

  public Token used(long now) {
    boolean isLast = uses + 1 == spec.maxUses();
    long expiry = isLast ? Math.min(expiresAt, now + LAST_USE_MILLIS) : expiresAt;
    return new Token(digest, spec, parent, createdAt, expiry, uses + 1);
  }

  /**
   * The token after a renewal, which may also shorten its TTL.
   *
   * @param increment from now, or 0 for the TTL that it was created with
   */
  public Token renewed(long now, long increment) {
    return isUsedUp() ? this : expiringAt(spec.lifetime().expiry(createdAt, now, increment));
  }

  public Token revoked() {
    return expiringAt(REVOKED);
  }

  private Token expiringAt(long expiry) {
    return new Token(digest, spec, parent, createdAt, expiry, uses);
  }

  @Override
  public String toString() {
    return "token %s of %s".formatted(accessor(), identity().name());
  }
}
