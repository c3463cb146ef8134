// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/// The rows that describe the cluster's keys: the ring, which [KeyRingCodec] encodes, the ids of
/// the retired keys, and the rotation schedule.
///
/// ```
/// "!retired|" dek_id u32         u64, the revision that retired the key
/// "!rotation-period"             u64, in milliseconds
/// ```
public final class KeyTable {
  public static final Bytes RETIRED = Bytes.utf8("!retired|");
  public static final Bytes ROTATION_PERIOD = Bytes.utf8("!rotation-period");

  private KeyTable() {}

  /// Looks up a key, whether or not it is active.
  public static Optional<RingKey> get(State state, DekId id) {
    return KeyRing.storedIn(state).flatMap(ring -> ring.find(id));
  }

  /// The key that seals new commands. Cheaper than [KeyRing#storedIn], which decodes every key.
  public static Optional<DekId> activeRaftKey(State state) {
    return state.get(KeyRingCodec.KEY).map(KeyRingCodec::activeRaft);
  }

  /// Whether a key has this id, or had it before it was retired. An id is never reused.
  public static boolean isTaken(State state, DekId id) {
    return isRetired(state, id) || get(state, id).isPresent();
  }

  public static boolean isRetired(State state, DekId id) {
    return state.get(retirementKey(id)).isPresent();
  }

  /// How old an active key may become, in milliseconds. 0 if there is no schedule.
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
    tx.put(retirementKey(id), Rows.u64(tx.newRevision()));
  }

  private static Bytes retirementKey(DekId id) {
    return new ByteWriter().bytes(RETIRED).u32(id.value()).toBytes();
  }
}
