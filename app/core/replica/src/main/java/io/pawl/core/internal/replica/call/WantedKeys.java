// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.domain.commit.Footprint;

/** The keys on which a transaction wants a turn. They fit in a claim. */
record WantedKeys(Footprint reads, Footprint writes) {

  /** Includes every key that a run has used. */
  static WantedKeys covering(Changes changes) {
    return new WantedKeys(changes.keysRead().widened(), changes.keysWritten().widened());
  }

  /** Whether claims on these keys and on the other's would conflict. */
  boolean conflictsWith(WantedKeys other) {
    return writes.intersects(other.reads) || reads.intersects(other.writes);
  }
}
