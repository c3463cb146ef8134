// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.log.ClusterVersion;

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
   * WriteLimits}, so it should bound its work. What a skipped run would have removed stays until a
   * later run covers it, and a run that covers the whole backlog may exceed the limits every time.
   */
  default void cleanUp(CommandTransaction tx, int interval) {}

  /**
   * Converts the rows in an earlier release's backup, before any other step of a restore reads
   * them.
   */
  default void convertBackup(CommandTransaction tx) {}

  /** Adapts the state of a backup to a new cluster. */
  default void restore(CommandTransaction tx) {}

  /** The lowest version of a cluster that can run this slice. A restore raises a backup to it. */
  default ClusterVersion minimumVersion() {
    return ClusterVersion.MINIMUM;
  }
}
