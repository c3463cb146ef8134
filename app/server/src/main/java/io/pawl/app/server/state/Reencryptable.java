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
public interface Reencryptable extends EnvelopeOwner, Restorable {
  /** Finds the envelopes under old keys, lazily. Scans the store. */
  Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now);

  /**
   * Moves a row of a backup to another storage key. Returns any row that does not depend on a
   * storage key, or belongs to another slice, as it is.
   *
   * @param reseal encrypts an envelope of the backup under the target key
   */
  Bytes reencrypt(Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal);

  /** A table that counts envelopes by the id of their key. */
  static Table countsByKey(Bytes prefix) {
    return new Table(
            prefix, (key, row) -> Map.of(Rows.parse(key, in -> in.u32("dek_id")), Rows.number(row)))
        .holding(Table.Content.DERIVED);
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
