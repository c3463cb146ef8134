// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.login;

import io.pawl.domain.access.Identity;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.mount.Mount;
import java.util.Optional;
import java.util.SortedMap;

/** A role of a login method: who may log in, and which tokens they get. */
public record Role(RoleName name, TokenSettings tokens, Binding binding) {
  /** Whom the role's tokens act for. Nothing that a credential claims has any part in it. */
  public Identity identity(Mount mount) {
    return new Identity(login(mount).principal(), tokens.grantedPolicies());
  }

  /** The token for one login. The display name and the metadata are only labels. */
  public TokenSpec tokenSpec(Mount mount, String displayName, SortedMap<String, String> metadata) {
    return new TokenSpec(
        identity(mount),
        tokens.lifetime(mount.settings()),
        tokens.maxUses(),
        displayName,
        metadata,
        Optional.of(login(mount)));
  }

  private TokenSpec.Login login(Mount mount) {
    return new TokenSpec.Login(mount.path(), mount.id(), name.value());
  }
}
