// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts a node's commits and conflicts. The counts continue when a repair replaces the node's
 * replica. Thread-safe.
 */
public final class TransactionCounts {
  private final LongAdder commits = new LongAdder();
  private final LongAdder conflicts = new LongAdder();

  public void countCommit() {
    commits.increment();
  }

  /** Takes the failure of an attempt, or null if it has succeeded. */
  public void countIfConflict(@Nullable Throwable thrown) {
    if (thrown != null
        && Threads.causeOf(thrown) instanceof Fault fault
        && fault.sentinel() == CoreError.TRANSACTION_CONFLICT) {
      conflicts.increment();
    }
  }

  public long commits() {
    return commits.sum();
  }

  public long conflicts() {
    return conflicts.sum();
  }
}
