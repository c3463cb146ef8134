// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.state;

import io.pawl.app.server.state.mount.MountChange;
import io.pawl.app.server.state.token.TokenChange;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Transaction;

/** Writes to a read-only state, and dispatches with {@code instanceof}. */
public final class CommandViolations {
  private CommandViolations() {}

  static void castsState(State state, Command command) {
    var unused = command.decide((Transaction) state);
  }

  static boolean testsState(State state) {
    return state instanceof Transaction;
  }

  static boolean dispatchesCommands(Command command) {
    return command instanceof TokenChange || command instanceof MountChange;
  }

  static boolean dispatchesValueChanges(ValueChange change) {
    return change instanceof ValueChange.Put || change instanceof ValueChange.Configure;
  }
}
