// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.WriterTable;
import java.time.Instant;

/// The figures of a key ring that an application exports as metrics.
///
/// @param size the keys that have not been retired
/// @param epochsLeft the fewest epochs that any writer has left under the active raft key
public record RingSummary(
    int size, Instant storageKeyCreatedAt, Instant raftKeyCreatedAt, int epochsLeft) {

  /// Blocks while it reads the store.
  static RingSummary of(KeyRing ring, State state) {
    return new RingSummary(
        ring.keys().size(),
        createdAt(ring, Purpose.STORAGE),
        createdAt(ring, Purpose.RAFT),
        WriterTable.summary(state, ring.activeRaft()).epochsLeft());
  }

  private static Instant createdAt(KeyRing ring, Purpose purpose) {
    return Instant.ofEpochMilli(ring.active(purpose).createdAt().unixMillis());
  }
}
