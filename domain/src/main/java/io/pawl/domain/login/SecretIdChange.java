// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.login;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.access.Token;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/** A change to the secret IDs of AppRole roles. */
public sealed interface SecretIdChange {
  /** Adds a secret ID to a role. */
  record Create(long mountId, RoleName role, SecretId secretId) implements SecretIdChange {}

  /**
   * Takes one use of a secret ID and adds a token, or does neither. The secret ID must belong to
   * the token's role, and be valid at the time of the token's creation.
   */
  record Redeem(Bytes digest, Token token) implements SecretIdChange {
    public Redeem {
      Token.requireDigest(digest);
      checkArgument(token.spec().login().isPresent(), "The token must name a role.");
    }
  }

  /** Removes a secret ID, if it exists. The tokens that it has obtained stay valid. */
  record Destroy(long mountId, RoleName role, Bytes digest) implements SecretIdChange {
    public Destroy {
      Token.requireDigest(digest);
    }
  }

  /** Removes those of the secret IDs that have expired or lost their role. */
  record Sweep(long at, List<StorageKey> keys) implements SecretIdChange {
    public static final int MAX_KEYS = 500;

    public Sweep {
      keys = List.copyOf(keys);
      checkArgument(keys.size() <= MAX_KEYS, "A sweep covers at most %s secret IDs.", MAX_KEYS);
    }
  }

  /**
   * Identifies a secret ID, even after its role has been deleted.
   *
   * @param group the revision at which the role got its first secret ID. A later role with the same
   *     name has another group
   */
  record StorageKey(long group, Bytes digest) {
    public StorageKey {
      Token.requireDigest(digest);
    }
  }
}
