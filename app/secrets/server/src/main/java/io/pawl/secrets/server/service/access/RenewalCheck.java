// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.token.RoleOwner;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.Optional;

/**
 * Keeps renewals from prolonging access that a role no longer gives. A token's policies and
 * lifetime are fixed at login, so such a renewal is refused, and the client logs in again.
 */
final class RenewalCheck {
  private RenewalCheck() {}

  /**
   * Checks a renewal against the current settings of the token's role, if it has one.
   *
   * @param state must be guarded, so that the renewal cannot overtake a change to the role
   */
  static void requireAllowedByRole(Token token, long now, long increment, State state) {
    if (token.spec().login().isEmpty()) {
      return;
    }
    TokenSpec.Login role = token.spec().login().get();
    Optional<TokenSpec> found = RoleOwner.findTokenSpec(state, role);
    checkArgument(
        found.isPresent(),
        "The role that issued this token has been deleted, so the token cannot be renewed.");
    TokenSpec current = found.orElseThrow();

    // An additional policy can narrow a role too, with a deny rule or a more specific path.
    checkArgument(
        current.identity().policies().equals(token.identity().policies()),
        "The policies of the role %s have changed, so the token cannot be renewed. Log in again.",
        role.principal());
    checkArgument(
        current.maxUses() == 0
            || (token.hasUseLimit() && token.spec().maxUses() <= current.maxUses()),
        "The role %s now allows fewer uses per token, so this one cannot be renewed. Log in again.",
        role.principal());

    long requested = token.spec().lifetime().expiry(token.createdAt(), now, increment);
    long allowed = current.lifetime().expiry(token.createdAt(), now, increment);
    checkArgument(
        requested <= allowed,
        "Renewing this token would exceed the TTL that the role %s now allows. Log in again.",
        role.principal());
  }
}
