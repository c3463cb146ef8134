// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.Optional;
import java.util.SortedMap;

/** A role of a login method: who may log in, and which tokens they get. */
public record Role(RoleName name, TokenSettings tokens, Binding binding, Annotations annotations) {

  /** Whom the role's tokens act for, unless they are those of people. */
  Identity identity(TokenSpec.Login login) {
    return new Identity(login.principal(), tokens.grantedPolicies());
  }

  public Identity identity(Mount mount) {
    return identity(login(mount));
  }

  /** The token for one login. The display name and the metadata are only labels. */
  public TokenSpec tokenSpec(
      Mount mount, Identity identity, String displayName, SortedMap<String, String> metadata) {
    return new TokenSpec(
        identity,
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
