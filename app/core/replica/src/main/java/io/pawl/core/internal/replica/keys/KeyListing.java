// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.rotation.KeyTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The keys of a cluster.
///
/// @param rotationPeriod zero without a schedule
/// @param kek empty until the cluster has keys
public record KeyListing(
    ClusterId cluster, List<KeyUsage> keys, Duration rotationPeriod, Optional<KekHistory> kek) {

  /// A key, and its writers.
  public record KeyUsage(RingKey key, KeyState state, WriterTable.Summary writers) {}

  /// Blocks while it reads the store.
  public static KeyListing of(ClusterId cluster, State state) {
    Optional<KeyRing> ring = KeyRing.storedIn(state);
    return new KeyListing(
        cluster,
        ring.map(it -> usagesOf(it, state)).orElse(List.of()),
        Duration.ofMillis(KeyTable.rotationPeriod(state)),
        ring.map(KeyRing::kekHistory));
  }

  private static List<KeyUsage> usagesOf(KeyRing ring, State state) {
    return ring.keys().stream()
        .map(key -> new KeyUsage(key, ring.stateOf(key), WriterTable.summary(state, key.id())))
        .toList();
  }
}
