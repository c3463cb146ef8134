// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.domain.commit.Footprint;
import java.util.List;
import java.util.Optional;

/// The keys on which a transaction wants a turn. They fit in a claim.
record WantedKeys(Footprint reads, Footprint writes) {

  /// Includes every key that a run has used.
  static WantedKeys covering(Changes changes) {
    return new WantedKeys(changes.keysRead().widened(), changes.keysWritten().widened());
  }

  /// Returns the first range on which claims on these keys and on the other's would conflict, as
  /// the keys of a transaction that both reads and writes it.
  Optional<WantedKeys> contendedWith(WantedKeys other) {
    return writes
        .firstCommonRange(other.reads)
        .or(() -> reads.firstCommonRange(other.writes))
        .map(range -> new Footprint(List.of(range)))
        .map(contended -> new WantedKeys(contended, contended));
  }
}
