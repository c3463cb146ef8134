// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.CommandTransaction;

/// Turns the key ring of a backup into that of a new cluster.
public final class RestoredKeys {
  private RestoredKeys() {}

  /// Retires every key of a restored backup, and activates new ones. The backup does not record the
  /// epochs that were used after it was taken, so sealing under one of its keys could repeat a
  /// nonce. Nothing in the new cluster needs those keys, because its log and its files are new too.
  ///
  /// @param newKeys wrapped with the same KEK as the backup's keys
  public static void retireAllAndActivate(CommandTransaction tx, KeyChange.Bootstrap newKeys) {
    KeyRing inherited = KeyRing.storedIn(tx).orElseThrow();
    inherited.keys().forEach(key -> KeyTable.markRetired(tx, key.id()));
    KeyTable.put(
        tx,
        KeyRing.initial(
            new RingKey(newKeys.storage(), Purpose.STORAGE, newKeys.createdAt(), tx.newRevision()),
            new RingKey(newKeys.raft(), Purpose.RAFT, newKeys.createdAt(), tx.newRevision()),
            inherited.kekHistory().withAllReleased()));
  }
}
