// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.Command;

/**
 * A command whose effect survives when a backup is restored on a running cluster, such as the
 * denial of a principal. A restore holds back the commands whose writes would be lost, but lets
 * these through.
 */
public interface RestoreSurvivor extends Command {
  /** Override this if only some instances of the command survive. */
  default boolean survivesRestore() {
    return true;
  }

  /** Whether a command survives a restore. False if it does not implement this interface. */
  static boolean survives(Command command) {
    return command instanceof RestoreSurvivor survivor && survivor.survivesRestore();
  }
}
