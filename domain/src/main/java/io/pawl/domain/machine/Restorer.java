// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * A slice that restores a backup on a running cluster, over many log entries. The core consults it,
 * so that neither jobs nor backups act on a partly restored state. The default methods give the
 * behavior of a catalog that has no such slice.
 */
public interface Restorer {
  Restorer NONE = new Restorer() {};

  static Restorer of(State state) {
    return state.slices().implementing(Restorer.class).stream().findFirst().orElse(NONE);
  }

  /** Whether a restore has begun, and has neither finished nor been abandoned. */
  default boolean isUnderWay(State state) {
    return false;
  }

  /**
   * Returns the fault with which to refuse clients while a restore is replacing the data.
   * Unauthenticated clients may see it, so it must contain nothing confidential.
   */
  default Optional<Fault> outage(State state) {
    return Optional.empty();
  }

  /** Whether a restore may have finished after a revision. */
  default boolean mayHaveFinishedSince(long revision, State state) {
    return false;
  }

  /**
   * Whether a row belongs in a backup. Throws if the row shows that the state is partly restored.
   */
  default boolean belongsInBackup(Bytes key, Bytes row) {
    return true;
  }
}
