// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.plugin.Features;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fills key rings much faster than thousands of rotations would. */
public final class KeyRings {
  private KeyRings() {}

  /** Restarts a single node with so many old storage keys that its ring has this size. */
  public static void growTo(int size, TestNode node) throws IOException {
    ClusterId cluster = node.clusterId();
    node.awaitSettled();
    node.stop();
    try (LocalStore store = node.openStore(cluster);
        Kek kek = new KekLocation.InFile(node.kek).open()) {
      KeyRing ring = KeyTable.ring(Features.CATALOG.state(store)).orElseThrow();
      List<RingKey> keys = new ArrayList<>(ring.keys());
      for (long id = 1; keys.size() < size; id++) {
        if (ring.find(new DekId(id)).isEmpty()) {
          keys.add(generate(kek, new KeyBinding(cluster, new DekId(id), Purpose.STORAGE)));
        }
      }
      keys.sort(Comparator.comparing(RingKey::id));
      KeyRing grown = new KeyRing(ring.activeStorage(), ring.activeRaft(), keys, ring.kek());
      store.commit(Map.of(KeyRingCodec.KEY, Optional.of(KeyRingCodec.encode(grown))));
    }
    node.start();
  }

  private static RingKey generate(Kek kek, KeyBinding binding) {
    try (SecretBytes key = SecretBytes.filledBy(TestStates.ENTROPY::fill)) {
      WrappedKey wrapped = new WrappedKey(binding.id(), kek.wrap(binding, key));
      return new RingKey(wrapped, Purpose.STORAGE, new CreatedAt(1), 1);
    }
  }
}
