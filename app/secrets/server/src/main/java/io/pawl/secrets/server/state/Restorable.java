// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * A slice that takes part in restoring a backup on a running cluster. Most need not, because their
 * rows are replaced as they are. The methods receive the rows of all slices.
 */
public interface Restorable {
  /** Whether a row of the running cluster is kept, in preference to the backup's. */
  default boolean survivesRestore(Bytes key, Bytes row) {
    return false;
  }

  /**
   * Adds a surviving or restored row to the slice's {@linkplain TableSpec.Content#DERIVED derived}
   * counters. Tables are cleared in key order, so a counter must sort before a row that survives.
   */
  default void countRestored(CommandTransaction tx, Bytes key, Bytes row) {}

  /** Takes over some tables from the methods above, from cluster version 4. */
  default Optional<Merge> merge() {
    return Optional.empty();
  }

  /** Called once every row has been replaced, just before the cluster serves again. */
  default void finishRestore(CommandTransaction tx) {}
}
