// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.state;

import io.pawl.app.server.state.Annotations;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.policy.Memberships;
import io.pawl.app.server.state.token.TokenSpec;
import io.pawl.domain.machine.State;
import java.util.Optional;
import java.util.SortedMap;

/** A role of a login method: who may log in, and which tokens they get. */
public record Role(RoleName name, TokenSettings tokens, Binding binding, Annotations annotations) {
  public Role storableIn(State state) {
    return new Role(name, tokens, binding, annotations.storableIn(state));
  }

  /**
   * Whom the role's tokens act for. A credential can only select groups, never a principal or a
   * policy.
   */
  Identity identity(TokenSpec.Login login, Optional<Memberships> memberships) {
    return new Identity(login.principal(), tokens.grantedPolicies(), memberships);
  }

  /** The token for one login. The display name and the metadata are only labels. */
  public TokenSpec tokenSpec(
      Mount mount,
      Optional<Memberships> memberships,
      String displayName,
      SortedMap<String, String> metadata) {
    return new TokenSpec(
        identity(login(mount), memberships),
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
