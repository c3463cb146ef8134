// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.token.TokenChange;

/** Writes to a read-only state, and dispatches with {@code instanceof}. */
public final class CommandViolations {
  private CommandViolations() {}

  static void castsState(State state, Command command) {
    var unused = command.decide((CommandTransaction) state);
  }

  static boolean testsState(State state) {
    return state instanceof CommandTransaction;
  }

  static boolean dispatchesCommands(Command command) {
    return command instanceof TokenChange || command instanceof MountChange;
  }

  static boolean dispatchesValueChanges(ValueChange change) {
    return change instanceof ValueChange.Put || change instanceof ValueChange.Configure;
  }
}
