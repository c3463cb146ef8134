// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A slice whose rows hold envelopes under storage keys. It counts the envelopes under each key, so
 * that a key is not retired while data still needs it. After a rotation, it re-encrypts them, so
 * that the old key can be retired.
 */
public interface EnvelopeOwner {
  /**
   * How many of its envelopes are under a key, which cannot be retired until there are none. A
   * command's outcome depends on this, so it must read {@link EnvelopeCounts} instead of scanning.
   */
  long envelopesUnder(State state, DekId key);

  /** The envelope in a row, or empty if the row has none or belongs to another slice. */
  Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row);

  /** Finds the envelopes under old keys, lazily. Scans the store. */
  Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now);

  /**
   * Re-encrypts a row of a backup under another storage key. Returns the row unchanged if it does
   * not depend on a storage key, or belongs to another slice.
   *
   * @param reseal encrypts an envelope of the backup under the target key
   */
  Bytes reencrypt(Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal);

  /** Counts one of its envelopes, which a restore has written to a running cluster. */
  void envelopeRestored(CommandTransaction tx, DekId key);

  /** A group of envelopes that is small enough to re-encrypt in one command. */
  interface Batch {
    /**
     * Returns the command that replaces these envelopes, or empty if all are gone or damaged.
     *
     * @param reseal encrypts an envelope under the active key, or returns empty if it is damaged
     */
    Optional<Command> replace(Function<BoundEnvelope, Optional<Bytes>> reseal);
  }
}
