// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state.token;

import io.pawl.app.server.state.policy.Identity;
import io.pawl.domain.machine.State;
import java.util.Optional;

/** A slice that stores the roles of login methods. */
public interface RoleOwner {
  /** Whom the tokens of a role act for, or empty if it has no such role. */
  Optional<Identity> identityOf(State state, TokenSpec.Login role);

  /** Whether anyone but an operator is known to have written to a login method. It reads a rule. */
  boolean isDelegated(State state, long mountId);

  /** Asks every slice whether a login method is delegated. */
  static boolean hasDelegate(State state, long mountId) {
    return state.slices().implementing(RoleOwner.class).stream()
        .anyMatch(slice -> slice.isDelegated(state, mountId));
  }

  /** Asks every slice for a role. */
  static Optional<Identity> find(State state, TokenSpec.Login role) {
    return state.slices().implementing(RoleOwner.class).stream()
        .flatMap(slice -> slice.identityOf(state, role).stream())
        .findFirst();
  }
}
