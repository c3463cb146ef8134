// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * A command that withdraws access. A leader admits it even when a member is short of space,
 * provided that there is something left to revoke.
 */
public interface Revocation extends Prioritized {
  @Override
  default Priority priority() {
    return Priority.REVOCATION;
  }

  /** Whether the access that this command withdraws still exists. */
  boolean revokesSomethingIn(State state);
}
