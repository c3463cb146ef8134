// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster's wrapped keys, in one row that {@link KeyRingCodec} encodes, and their lifecycle.
 *
 * <pre>
 * "!retired|" dek_id u32         u64, the revision that retired the key
 * "!rotation-period"             u64, in milliseconds
 * "!sealed-total|" dek_id u32    u64, the number of envelopes under a storage key
 * </pre>
 */
public final class KeyTable {
  public static final Bytes RETIRED = Bytes.utf8("!retired|");
  public static final Bytes ROTATION_PERIOD = Bytes.utf8("!rotation-period");
  public static final Bytes CIPHERTEXT_COUNTS = Bytes.utf8("!sealed-total|");

  private KeyTable() {}

  /** Looks up a key, whether or not it is active. */
  public static Optional<RingKey> get(State state, DekId id) {
    return KeyRing.storedIn(state).flatMap(ring -> ring.find(id));
  }

  /**
   * The key that encrypts new data. Cheaper than {@link KeyRing#storedIn}, which decodes every key.
   */
  public static Optional<DekId> activeStorageKey(State state) {
    return state.get(KeyRingCodec.KEY).map(KeyRingCodec::activeStorage);
  }

  /**
   * Returns a refusal unless this is the active storage key. Commands check this before they store
   * an envelope, so that no new data is stored under an old key.
   */
  public static Optional<Refusal> refusalUnlessActive(State state, DekId key) {
    Optional<DekId> active = activeStorageKey(state);
    if (active.isEmpty()) {
      return Optional.of(Refusal.of(RefusalCode.NO_ACTIVE_KEY, key.value()));
    }
    return active.get().equals(key)
        ? Optional.empty()
        : Optional.of(Refusal.of(RefusalCode.KEY_REPLACED, key.value(), active.get().value()));
  }

  /** Whether an id is unavailable for new keys. */
  public static boolean isTaken(State state, DekId id) {
    return isRetired(state, id) || get(state, id).isPresent();
  }

  public static boolean isRetired(State state, DekId id) {
    return state.get(keyOf(RETIRED, id)).isPresent();
  }

  /** How many stored envelopes are encrypted under a key. */
  public static long ciphertextsUnder(State state, DekId id) {
    return state.counter(keyOf(CIPHERTEXT_COUNTS, id));
  }

  public static void addCiphertexts(CommandTransaction tx, DekId id, long delta) {
    tx.add(keyOf(CIPHERTEXT_COUNTS, id), delta);
  }

  /** Decodes a row of {@link #CIPHERTEXT_COUNTS}, for tools. */
  public static Map<Long, Long> describeCiphertextCount(Bytes key, Bytes row) {
    long id = Rows.parse(key.suffix(CIPHERTEXT_COUNTS.length()), in -> in.u32("dek_id"));
    return Map.of(id, Rows.number(row));
  }

  /** How many stored envelopes have yet to be re-encrypted under the active storage key. */
  public static long ciphertextsUnderOldKeys(State state) {
    return KeyRing.storedIn(state).stream()
        .flatMap(ring -> ring.keys().stream().filter(key -> !key.id().equals(ring.activeStorage())))
        .filter(key -> key.purpose() == Purpose.STORAGE)
        .mapToLong(key -> ciphertextsUnder(state, key.id()))
        .sum();
  }

  /** How old an active key may become, in milliseconds. 0 if there is no schedule. */
  public static long rotationPeriod(State state) {
    return state.counter(ROTATION_PERIOD);
  }

  static void put(CommandTransaction tx, KeyRing ring) {
    tx.put(KeyRingCodec.KEY, KeyRingCodec.encode(ring));
  }

  static void putRotationPeriod(CommandTransaction tx, long millis) {
    tx.put(ROTATION_PERIOD, Rows.u64(millis));
  }

  static void markRetired(CommandTransaction tx, DekId id) {
    tx.put(keyOf(RETIRED, id), Rows.u64(tx.newRevision()));
  }

  private static Bytes keyOf(Bytes table, DekId id) {
    return new ByteWriter().bytes(table).u32(id.value()).toBytes();
  }
}
