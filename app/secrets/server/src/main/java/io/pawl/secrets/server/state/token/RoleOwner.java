// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Identity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A slice that stores the roles of login methods. */
public interface RoleOwner {
  /** Whom the tokens of a role act for, or empty if it has no such role. */
  Optional<Identity> identityOf(State state, TokenSpec.Login role);

  /** The settings that a role gives to new tokens, or empty if it has no such role. */
  Optional<TokenSpec> tokenSpecOf(State state, TokenSpec.Login role);

  /** The roles of a login method. Scans the store. */
  Stream<TokenSpec.Login> rolesOf(State state, Mount method);

  /** Whether each subject that logs in with a role is a principal. */
  boolean admitsPeople(State state, TokenSpec.Login role);

  /** The roles of all login methods. Scans the store. */
  static Stream<TokenSpec.Login> all(State state) {
    List<RoleOwner> owners = state.slices().implementing(RoleOwner.class);
    return MountTable.all(state).stream()
        .filter(mount -> mount.type().isLoginMethod())
        .flatMap(method -> owners.stream().flatMap(slice -> slice.rolesOf(state, method)));
  }

  /** Asks every slice whether a role {@linkplain #admitsPeople admits people}. */
  static boolean isForPeople(State state, TokenSpec.Login role) {
    return state.slices().implementing(RoleOwner.class).stream()
        .anyMatch(slice -> slice.admitsPeople(state, role));
  }

  /** Whether anyone but an operator is known to have written to a login method. It reads a rule. */
  boolean isDelegated(State state, long mountId);

  /** Asks every slice whether a login method is delegated. */
  static boolean hasDelegate(State state, long mountId) {
    return state.slices().implementing(RoleOwner.class).stream()
        .anyMatch(slice -> slice.isDelegated(state, mountId));
  }

  /** Asks every slice for the settings of a role's new tokens. */
  static Optional<TokenSpec> findTokenSpec(State state, TokenSpec.Login role) {
    return state.slices().implementing(RoleOwner.class).stream()
        .flatMap(slice -> slice.tokenSpecOf(state, role).stream())
        .findFirst();
  }

  /** Asks every slice for a role. */
  static Optional<Identity> find(State state, TokenSpec.Login role) {
    return state.slices().implementing(RoleOwner.class).stream()
        .flatMap(slice -> slice.identityOf(state, role).stream())
        .findFirst();
  }
}
