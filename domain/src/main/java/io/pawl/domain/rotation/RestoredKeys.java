// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.fault.Advice;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Recommendations;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the key ring of a backup into that of a new cluster. */
public final class RestoredKeys {
  private RestoredKeys() {}

  /**
   * Activates new keys in a restored backup. The backup's own keys become decrypt-only, because
   * later epochs may have been used under them, so a nonce could repeat. To make room in a full
   * ring, up to two keys that encrypt no data are retired.
   *
   * @param newKeys wrapped with the same KEK as the backup's keys
   * @throws Fault {@code KEY_RING_FULL} if too few keys are unused
   */
  public static void activate(
      CommandTransaction tx, KeyChange.Bootstrap newKeys, ClusterId origin) {
    KeyRing backup = KeyRing.storedIn(tx).orElseThrow().restoredFrom(origin);
    List<RingKey> inherited = backup.keys();
    List<RingKey> keys = new ArrayList<>(inherited);
    keys.add(
        new RingKey(newKeys.storage(), Purpose.STORAGE, newKeys.createdAt(), tx.newRevision()));
    keys.add(new RingKey(newKeys.raft(), Purpose.RAFT, newKeys.createdAt(), tx.newRevision()));
    int excess = Math.max(0, keys.size() - KeyRing.MAX_KEYS);
    List<RingKey> unused = unusedKeys(tx, inherited).limit(excess).toList();
    if (unused.size() < excess) {
      throw Recommendations.add(
          Advice.RESTORE_WITHOUT_NEW_KEYS,
          CoreError.KEY_RING_FULL.fault(
              "Every storage key still encrypts data, so a new cluster has no room for its own keys."));
    }
    for (RingKey retired : unused) {
      keys.remove(retired);
      KeyTable.markRetired(tx, retired.id());
    }
    keys.sort(Comparator.comparing(RingKey::id));
    // The new cluster has none of the files that needed a former KEK.
    Optional<KekHistory> kek = backup.kek().map(KekHistory::withAllReleased);
    KeyTable.put(tx, new KeyRing(newKeys.storage().id(), newKeys.raft().id(), keys, kek));
  }

  /**
   * The keys that encrypt no stored data, oldest first. They include every raft key, because a new
   * cluster starts with an empty log.
   */
  private static Stream<RingKey> unusedKeys(State state, List<RingKey> keys) {
    return keys.stream()
        .filter(key -> KeyTable.ciphertextsUnder(state, key.id()) == 0)
        .sorted(Comparator.comparingLong(RingKey::revision));
  }
}
