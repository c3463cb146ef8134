// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Lets a caller act under a name. The cluster stores only a digest of the secret, so no one can
 * take a token from a disk.
 *
 * @param digest SHA-256 of the secret
 * @param name whose rights it gives
 * @param operator whether it may do everything
 * @param createdAt the issuing member's clock, in milliseconds since 1970
 * @param expiresAt 0 for never
 */
public record Token(Bytes digest, String name, boolean operator, long createdAt, long expiresAt) {
  public static final int DIGEST_LENGTH = 32;
  public static final int NAME_LENGTH_MAX = 100;

  /** How much of the digest names a token for people. */
  private static final int ID_LENGTH = 5;

  public Token {
    requireDigest(digest);
    Rule.requireText(name);
    checkArgument(
        !name.isEmpty() && name.length() <= NAME_LENGTH_MAX,
        "The name of a token has 1 to %s characters.",
        NAME_LENGTH_MAX);
  }

  /** What the cluster stores of a token's secret. */
  public static Bytes digestOf(String secret) {
    return Bytes.owning(Hashing.sha256().hashString(secret, StandardCharsets.UTF_8).asBytes());
  }

  static void requireDigest(Bytes digest) {
    checkArgument(digest.length() == DIGEST_LENGTH, "A digest has %s bytes.", DIGEST_LENGTH);
  }

  /** Names the token in lists, and does not help to guess it. */
  public String id() {
    return digest.prefix(ID_LENGTH).toHex();
  }

  /** How long it is valid, in milliseconds. */
  public long life() {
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
    return "token %s of %s".formatted(id(), name);
  }
}
