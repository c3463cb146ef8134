// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.Bytes;
import java.util.List;

/** A change to the tokens or to a principal's access rules. */
public sealed interface AccessChange {
  /** The maximum number of tokens that a new one can evict. */
  int REPLACED_MAX = 1000;

  /**
   * Adds a token.
   *
   * @param replaced the digests of the tokens to evict, because they have expired or exceed their
   *     owner's limit
   */
  record Create(Token token, List<Bytes> replaced) implements AccessChange {
    public Create {
      replaced = List.copyOf(replaced);
      replaced.forEach(Token::requireDigest);
      checkArgument(
          replaced.size() <= REPLACED_MAX,
          "A token cannot evict more than %s others.",
          REPLACED_MAX);
    }
  }

  /** Removes the token with this digest. */
  record Revoke(Bytes digest) implements AccessChange {
    public Revoke {
      Token.requireDigest(digest);
    }
  }

  /** Adds a rule for a principal. The rule takes effect even if the principal is denied. */
  record Allow(String name, Rule rule) implements AccessChange {
    public Allow {
      Rule.requireText(name);
    }
  }

  /** Removes a principal's rules for exactly this prefix. */
  record Remove(String name, String prefix) implements AccessChange {
    public Remove {
      Rule.requireText(name);
      Rule.requireText(prefix);
    }
  }

  /**
   * Revokes all of a principal's permissions, both its rules and its implicit access. Its tokens
   * and certificates remain valid, but permit nothing.
   */
  record Deny(String name) implements AccessChange {
    public Deny {
      Rule.requireText(name);
    }
  }

  /** Lifts a denial, which restores the principal's implicit access. */
  record Restore(String name) implements AccessChange {
    public Restore {
      Rule.requireText(name);
    }
  }
}
