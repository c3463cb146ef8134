// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The secret half of an AppRole credential. As for a {@link Token}, the cluster stores only a
 * digest, and a prefix of the digest is the accessor.
 *
 * @param createdAt in Unix milliseconds
 * @param ttl in milliseconds, or 0 if it does not expire
 * @param usesLeft how many more logins it serves, or 0 for any number. The last use removes it
 * @param metadata labels that its tokens inherit
 * @param creators as in a {@link TokenSpec}. Its tokens inherit them
 */
public record SecretId(
    Bytes digest,
    long createdAt,
    long ttl,
    long usesLeft,
    SortedMap<String, String> metadata,
    List<String> creators) {
  /** Leaves room for the labels that a login adds. */
  private static final int MAX_METADATA_BYTES = TokenSpec.MAX_LABEL_BYTES / 2;

  public SecretId {
    Token.requireDigest(digest);
    Lifetime.requireDurations(ttl);
    checkArgument(createdAt >= 0 && createdAt < Long.MAX_VALUE / 2, "Invalid time %s.", createdAt);
    checkArgument(usesLeft >= 0, "The number of uses must not be negative.");
    metadata = ImmutableSortedMap.copyOf(metadata);
    creators = TokenSpec.checkCreators(creators);
    checkArgument(
        new ByteWriter().strings(metadata).toBytes().length() <= MAX_METADATA_BYTES,
        "A secret ID's metadata must not exceed %s bytes.",
        MAX_METADATA_BYTES);
  }

  public String accessor() {
    return Token.accessorOf(digest);
  }

  public Optional<Long> expiry() {
    return ttl == 0 ? Optional.empty() : Optional.of(createdAt + ttl);
  }

  public boolean isValidAt(long millis) {
    return ttl == 0 || millis < createdAt + ttl;
  }

  /** What is left after a login. Empty if that was its last one. */
  public Optional<SecretId> used() {
    return usesLeft == 1
        ? Optional.empty()
        : Optional.of(
            new SecretId(digest, createdAt, ttl, Math.max(0, usesLeft - 1), metadata, creators));
  }

  /** Omits the metadata, as a token does. */
  @Override
  public String toString() {
    return "secret ID " + accessor();
  }

  /**
   * Identifies a secret ID, even after its role has been deleted.
   *
   * @param group the revision at which the role got its first secret ID. A later role with the same
   *     name has another group
   */
  public record StorageKey(long group, Bytes digest) {
    public StorageKey {
      Token.requireDigest(digest);
    }
  }
}
