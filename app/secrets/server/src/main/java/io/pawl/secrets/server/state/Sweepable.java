// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import java.util.Optional;

/**
 * A slice with rows that expire or become unreachable. The leader removes them in the background.
 */
public interface Sweepable {
  /** The command that removes the next batch, or empty if nothing is left. May scan the store. */
  Optional<Command> nextSweep(State state, long now);
}
