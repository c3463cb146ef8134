// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/**
 * A self-contained part of the state machine: some commands, the tables that they change, and the
 * reasons for which they are refused. Like its commands, a slice must be deterministic.
 */
public interface Slice {
  /** Declares its commands, tables and refusals. Each {@link Catalog} calls this once. */
  void declare(Schema schema);

  /**
   * Removes what has aged out. Runs whenever another {@code interval} revisions have passed, as
   * part of that revision's command. It has no effect if together they exceed the {@link
   * WriteLimits}, and a backlog would make every later run exceed them too. It must therefore bound
   * its work, and resume from a stored cursor.
   */
  default void cleanUp(Transaction tx, int interval) {}

  /** Adapts the state of a backup to a new cluster. */
  default void restore(Transaction tx) {}
}
