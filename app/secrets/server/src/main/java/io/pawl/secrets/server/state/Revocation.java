// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.State;

/**
 * A command that withdraws access. A leader admits it even when a member is short of space,
 * provided that there is something left to revoke.
 */
public interface Revocation extends Command {
  @Override
  default Priority priority() {
    return Priority.REVOCATION;
  }

  /** Whether the access that this command withdraws still exists. */
  boolean revokesSomethingIn(State state);
}
