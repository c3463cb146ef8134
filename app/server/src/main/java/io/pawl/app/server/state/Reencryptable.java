// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.EnvelopeOwner;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.Table;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A slice whose envelopes the leader moves to the active storage key in the background. */
public interface Reencryptable extends EnvelopeOwner {
  /** Finds the envelopes under old keys, lazily. Scans the store. */
  Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now);

  /** A table that counts envelopes by the id of their key. */
  static Table countsByKey(Bytes prefix) {
    return new Table(
        prefix, (key, row) -> Map.of(Rows.parse(key, in -> in.u32("dek_id")), Rows.number(row)));
  }

  /** Few enough envelopes for one command. */
  interface Batch {
    /**
     * Returns the command that replaces them, or empty if all are gone or damaged.
     *
     * @param reseal encrypts one under the active key, or returns empty if it is damaged
     */
    Optional<Command> replace(Function<BoundEnvelope, Optional<Bytes>> reseal);
  }
}
