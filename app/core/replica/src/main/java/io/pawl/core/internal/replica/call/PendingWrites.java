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
  private final Multiset<Bytes> writtenKeys = ConcurrentHashMultiset.create();

  Share newShare() {
    return new Share();
  }

  /// The writes of one transaction.
  final class Share {
    private List<Bytes> ownKeys = List.of();
    private boolean isClosed;

    private Share() {}

    /// Whether a run should queue for a turn, because several other transactions are writing a row
    /// that it has looked up.
    boolean isOutnumbered(Changes changes) {
      return changes.reads().stream()
          .anyMatch(read ->
              read instanceof Read.Row row
                  && writtenKeys.count(row.key()) >= TransactionCall.CONFLICTS_PER_CLAIM);
    }

    /// Counts a run's writes, in place of those of the previous run.
    synchronized void startCommit(Changes changes) {
      release();
      if (!isClosed) {
        ownKeys = List.copyOf(changes.writes().keySet());
        writtenKeys.addAll(ownKeys);
      }
    }

    synchronized void release() {
      ownKeys.forEach(writtenKeys::remove);
      ownKeys = List.of();
    }

    /// Releases the share for good, because a call can end just before its commit starts.
    synchronized void close() {
      isClosed = true;
      release();
    }
  }
}
