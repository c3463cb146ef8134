// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.Bytes;
import java.util.List;

/** A change to the tokens. */
public sealed interface TokenChange {
  /** Adds a token, if its parent is valid at the time of its creation. */
  record Create(Token token) implements TokenChange {}

  /**
   * Moves a token's expiry, within the limits of its {@link Lifetime}.
   *
   * @param increment in milliseconds from {@code at}, or 0 for the token's own TTL
   */
  record Renew(Bytes digest, long at, long increment) implements TokenChange {
    public Renew {
      Token.requireDigest(digest);
      requireTime(at);
      checkArgument(
          increment >= 0 && increment <= Lifetime.LONGEST, "The increment is out of range.");
    }
  }

  /** Takes one of a token's limited uses. */
  record Use(Bytes digest, long at) implements TokenChange {
    public Use {
      Token.requireDigest(digest);
      requireTime(at);
    }
  }

  /** Revokes a token, and with it all its descendants. */
  record Revoke(Bytes digest) implements TokenChange {
    public Revoke {
      Token.requireDigest(digest);
    }
  }

  /**
   * Removes those of the tokens that are no longer valid and have no children.
   *
   * @param digests children before their parents
   */
  record Sweep(long at, List<Bytes> digests) implements TokenChange {
    public static final int MAX_TOKENS = 500;

    public Sweep {
      digests = List.copyOf(digests);
      digests.forEach(Token::requireDigest);
      checkArgument(digests.size() <= MAX_TOKENS, "A sweep covers at most %s tokens.", MAX_TOKENS);
    }
  }

  private static void requireTime(long millis) {
    checkArgument(millis >= 0 && millis < Long.MAX_VALUE / 2, "Invalid time %s.", millis);
  }
}
