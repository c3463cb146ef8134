// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.domain.commit.Read;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/// Counts how many of a node's transactions are committing a write to each row. Thread-safe.
///
/// A transaction normally learns of contention by losing, and claims a turn after its third loss.
/// In a burst, thousands would read a row before the first commit has changed it, and each would
/// send three commits that must fail. This count shows the contention in advance, so that they can
/// queue up at once.
final class PendingWrites {
  private final Multiset<Bytes> keys = ConcurrentHashMultiset.create();

  Share newShare() {
    return new Share();
  }

  /// The writes of one transaction.
  final class Share {
    private List<Bytes> own = List.of();
    private boolean isClosed;

    private Share() {}

    /// Whether a run has looked up a row that so many others are writing that it should queue.
    boolean isOutnumbered(Changes changes) {
      return changes.reads().stream()
          .anyMatch(read ->
              read instanceof Read.Row row
                  && keys.count(row.key()) >= TransactionCall.CONFLICTS_PER_CLAIM);
    }

    synchronized void startCommit(Changes changes) {
      release();
      if (!isClosed) {
        own = List.copyOf(changes.writes().keySet());
        keys.addAll(own);
      }
    }

    synchronized void release() {
      own.forEach(keys::remove);
      own = List.of();
    }

    /// Releases the share for good, because a call can end just before its commit starts.
    synchronized void close() {
      isClosed = true;
      release();
    }
  }
}
