// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A bearer token. The cluster stores only a digest of the secret, so a disk or a backup reveals no
 * usable token.
 *
 * @param digest the SHA-256 hash of the secret
 * @param principal the principal that the token authenticates
 * @param operator whether it grants operator access
 * @param createdAt the issuing member's clock, in Unix milliseconds
 * @param expiresAt in Unix milliseconds, or 0 if it never expires
 */
public record Token(
    Bytes digest, String principal, boolean operator, long createdAt, long expiresAt) {
  public static final int DIGEST_LENGTH = 32;
  public static final int MAX_NAME_LENGTH = 100;

  /** The number of digest bytes in the public id. */
  private static final int ID_LENGTH = 5;

  public Token {
    requireDigest(digest);
    Rule.checkLength(principal);
    checkArgument(
        !principal.isEmpty() && principal.length() <= MAX_NAME_LENGTH,
        "A token's name must have 1 to %s characters.",
        MAX_NAME_LENGTH);
  }

  /** Hashes a token's secret for storage and lookup. */
  public static Bytes digestOf(String secret) {
    return Bytes.wrap(Hashing.sha256().hashString(secret, StandardCharsets.UTF_8).asBytes());
  }

  static void requireDigest(Bytes digest) {
    checkArgument(
        digest.length() == DIGEST_LENGTH, "A token digest must be %s bytes long.", DIGEST_LENGTH);
  }

  /** The public id, which appears in listings and does not help to guess the secret. */
  public String id() {
    return digest.prefix(ID_LENGTH).toHex();
  }

  /** The TTL in milliseconds, or {@link Long#MAX_VALUE} if the token never expires. */
  public long ttlMillis() {
    return expiresAt == 0 ? Long.MAX_VALUE : expiresAt - createdAt;
  }

  /** When it expires, in Unix milliseconds. */
  public Optional<Long> expiry() {
    return expiresAt == 0 ? Optional.empty() : Optional.of(expiresAt);
  }

  public boolean isExpiredAt(long millis) {
    return expiresAt != 0 && expiresAt <= millis;
  }

  @Override
  public String toString() {
    return "token %s of %s".formatted(id(), principal);
  }
}
