// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * What the secret store adds to the state machine, apart from its own commands. At most one slice
 * of a catalog implements it. An application's catalog has none, so for the core, the default
 * methods are all there is to know.
 */
public interface Extension {
  Extension NONE = new Extension() {};

  static Extension of(Slices slices) {
    List<Extension> extensions = slices.implementing(Extension.class);
    return extensions.isEmpty() ? NONE : extensions.get(0);
  }

  /**
   * Returns the refusal of a proposal that must not be decided now. The refusal is not stored, so
   * the proposal can be retried under the same id. Must be deterministic.
   */
  default Optional<Result> intercept(State state, RequestId id, Command command, Guard guard) {
    return Optional.empty();
  }

  /** Decodes a guard, given its first byte, which is not that of {@link Guard#NONE}. */
  default Guard readGuard(int kind, ByteReader in, Slices slices) {
    throw CoreError.ENTRY_MALFORMED.fault("Unknown guard %02x.", kind);
  }

  /** Whether the leader's background jobs must wait. */
  default boolean pausesJobs(State state) {
    return false;
  }

  /**
   * Returns why this state can neither serve clients nor be backed up. Unauthenticated clients may
   * see the fault, so it must contain nothing confidential.
   */
  default Optional<Fault> outage(State state) {
    return Optional.empty();
  }

  /** Whether a row belongs in a backup. Throws if the row shows that an outage has begun. */
  default boolean belongsInBackup(Bytes key, Bytes row) {
    return true;
  }

  /** A precondition that a proposal carries through the log. Only the extension interprets it. */
  interface Guard {
    /** The first and only byte of {@link #NONE}. */
    int NO_GUARD = 0;

    Guard NONE = new None();

    /** Writes a byte that identifies the kind of guard, and then the fields. */
    ByteWriter writeTo(ByteWriter out);

    /** The guard of every proposal that the core makes. */
    record None() implements Guard {
      @Override
      public ByteWriter writeTo(ByteWriter out) {
        return out.u8(NO_GUARD);
      }
    }
  }
}
