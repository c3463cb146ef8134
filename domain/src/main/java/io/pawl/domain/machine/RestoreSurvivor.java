// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * A command whose effect survives when a backup is restored on a running cluster, such as a change
 * to the key ring. A {@link Restorer} need not hold it back, as it does the commands whose writes
 * would be lost.
 */
public interface RestoreSurvivor extends Command {
  /** Override this if only some instances of the command survive. */
  default boolean survivesRestore() {
    return true;
  }

  /** Whether any command survives a restore, which it does not unless it declares so. */
  static boolean survives(Command command) {
    return command instanceof RestoreSurvivor survivor && survivor.survivesRestore();
  }
}
