// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * A command that a leader may still admit when it refuses routine ones, because it is overloaded or
 * a member is short of space. The priority never affects how the command is decided.
 */
public interface Prioritized extends Command {
  Priority priority();

  /** Returns the priority of any command, which is routine unless it declares another. */
  static Priority priorityOf(Command command) {
    return command instanceof Prioritized prioritized ? prioritized.priority() : Priority.ROUTINE;
  }
}
