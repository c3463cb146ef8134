// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.domain.commit.Footprint;
import java.util.List;
import java.util.Optional;

/// The keys that a transaction wants to claim, so that it can run without a conflict. A claim goes
/// into the log, so each footprint must already be cut down to [Footprint#MAX_BYTES].
record WantedKeys(Footprint reads, Footprint writes) {

  /// Includes every key that a run used, and others too if the exact keys would not fit.
  static WantedKeys covering(Changes changes) {
    return new WantedKeys(changes.keysRead().widened(), changes.keysWritten().widened());
  }

  /// Finds a range that one transaction writes and the other reads. Returns empty if there is none.
  ///
  /// The result lists that range as both read and written, so that it contends with every later
  /// transaction that uses the range in either way.
  Optional<WantedKeys> contendedWith(WantedKeys other) {
    return writes
        .firstCommonRange(other.reads)
        .or(() -> reads.firstCommonRange(other.writes))
        .map(range -> new Footprint(List.of(range)))
        .map(contended -> new WantedKeys(contended, contended));
  }
}
