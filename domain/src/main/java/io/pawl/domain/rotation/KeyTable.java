// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.KeyOwner;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's wrapped keys, in one row that {@link KeyRingCodec} encodes, and their lifecycle.
 *
 * <pre>
 * "!retired|" dek_id u32    u64, the revision that retired the key
 * "!rotation-period"        u64, in milliseconds
 * </pre>
 */
public final class KeyTable {
  private static final Bytes RETIRED = Bytes.utf8("!retired|");
  private static final Bytes ROTATION_PERIOD = Bytes.utf8("!rotation-period");

  private KeyTable() {}

  static List<TableSpec> tables() {
    return List.of(
        new TableSpec(KeyRingCodec.KEY, (key, row) -> KeyRingCodec.decode(row).orElseThrow()),
        TableSpec.ofNumbers(RETIRED),
        TableSpec.ofNumbers(ROTATION_PERIOD));
  }

  /** The key ring, or empty before the bootstrap. */
  public static Optional<KeyRing> ring(State state) {
    return state.get(KeyRingCodec.KEY).map(row -> KeyRingCodec.decode(row).orElseThrow());
  }

  /** Looks up a key, whether or not it is active. */
  public static Optional<RingKey> get(State state, DekId id) {
    return ring(state).flatMap(ring -> ring.find(id));
  }

  /** The key that encrypts new data. Cheaper than {@link #ring}, which decodes every key. */
  public static Optional<DekId> activeStorageKey(State state) {
    return state.get(KeyRingCodec.KEY).map(KeyRingCodec::activeStorage);
  }

  /**
   * Returns a refusal unless this is the active storage key. Commands check this before they store
   * an envelope, so that no new data is stored under an old key.
   */
  public static Optional<StoredResult> refusalUnlessActive(State state, DekId key) {
    Optional<DekId> active = activeStorageKey(state);
    if (active.isEmpty()) {
      return Optional.of(Refusal.of(CoreRefusal.NO_ACTIVE_KEY, key.value()));
    }
    return active.get().equals(key)
        ? Optional.empty()
        : Optional.of(Refusal.of(CoreRefusal.KEY_REPLACED, key.value(), active.get().value()));
  }

  /**
   * Whether an id is unavailable for new keys, because it is retired or a {@link KeyOwner} has it.
   */
  public static boolean isTaken(State state, DekId id) {
    return isRetired(state, id)
        || state.slices().implementing(KeyOwner.class).stream()
            .anyMatch(it -> it.hasKey(state, id));
  }

  public static boolean isRetired(State state, DekId id) {
    return state.get(retiredKey(id)).isPresent();
  }

  /** How many stored envelopes are encrypted under a key. */
  public static long ciphertextsUnder(State state, DekId id) {
    return state.slices().implementing(EnvelopeOwner.class).stream()
        .mapToLong(slice -> slice.envelopesUnder(state, id))
        .sum();
  }

  /** How many stored envelopes have yet to be re-encrypted under the active storage key. */
  public static long ciphertextsUnderOldKeys(State state) {
    return ring(state).stream()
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
    tx.put(retiredKey(id), Rows.u64(tx.newRevision()));
  }

  private static Bytes retiredKey(DekId id) {
    return new ByteWriter().bytes(RETIRED).u32(id.value()).toBytes();
  }
}
