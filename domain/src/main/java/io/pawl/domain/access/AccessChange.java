// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.Bytes;
import java.util.List;

/** A change to the tokens or to a principal's access rules. */
public sealed interface AccessChange {
  /** The maximum number of tokens that a new one can evict. */
  int MAX_EVICTED = 1000;

  /**
   * Adds a token.
   *
   * @param evicted the digests of the tokens to evict, because they have expired or exceed their
   *     owner's limit
   */
  record CreateToken(Token token, List<Bytes> evicted) implements AccessChange {
    public CreateToken {
      evicted = List.copyOf(evicted);
      evicted.forEach(Token::requireDigest);
      checkArgument(
          evicted.size() <= MAX_EVICTED, "A token cannot evict more than %s others.", MAX_EVICTED);
    }
  }

  /** Removes the token with this digest. */
  record RevokeToken(Bytes digest) implements AccessChange {
    public RevokeToken {
      Token.requireDigest(digest);
    }
  }

  /** Adds a rule for a principal. The rule takes effect even if the principal is denied. */
  record Allow(String principal, Rule rule) implements AccessChange {
    public Allow {
      Rule.checkLength(principal);
    }
  }

  /** Removes a principal's rules for exactly this prefix. */
  record RemoveRules(String principal, String prefix) implements AccessChange {
    public RemoveRules {
      Rule.checkLength(principal);
      Rule.checkLength(prefix);
    }
  }

  /**
   * Revokes all of a principal's permissions, both its rules and its implicit access. Its tokens
   * and certificates remain valid, but permit nothing.
   */
  record Deny(String principal) implements AccessChange {
    public Deny {
      Rule.checkLength(principal);
    }
  }

  /** Lifts a denial, which restores the principal's implicit access. */
  record Restore(String principal) implements AccessChange {
    public Restore {
      Rule.checkLength(principal);
    }
  }
}
