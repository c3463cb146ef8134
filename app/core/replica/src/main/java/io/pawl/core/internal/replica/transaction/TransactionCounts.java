// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import java.util.concurrent.atomic.LongAdder;

/// Counts a node's commits and conflicts. The counts continue when a repair replaces the node's
/// replica. Thread-safe.
public final class TransactionCounts {
  private final LongAdder commits = new LongAdder();
  private final LongAdder conflicts = new LongAdder();

  public void countCommit() {
    commits.increment();
  }

  public void countConflict() {
    conflicts.increment();
  }

  public long commits() {
    return commits.sum();
  }

  public long conflicts() {
    return conflicts.sum();
  }
}
