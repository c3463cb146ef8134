// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.util.concurrent.Semaphore;

/// Limits the heap that a node's transactions hold together. There is one budget for the functions
/// that are running, and another for finished runs that wait for the log. Each call draws on them
/// through its [Share].
///
/// Nothing here waits: a run that finds no room is discarded, and its call tries again after a
/// backoff. Thread-safe.
public final class TransactionMemory {
  /// The memory that a run may use without reserving it, so that slow, large runs cannot starve
  /// small ones.
  private static final int UNRESERVED_BYTES = 64 << 10;

  private static final int LARGEST_RUN_BYTES =
      heapFor(TransactionLimits.MAX_COMMIT_BYTES, TransactionLimits.MAX_READ_BYTES);

  /// Limits the total size of the large runs. Each permit is a byte.
  private final Semaphore runningBudget = new Semaphore(2 * LARGEST_RUN_BYTES);

  /// Limits the total size of the runs that are waiting for the log. Small runs count too, because
  /// any number of them can be waiting.
  private final Semaphore pendingBudget = new Semaphore(4 * TransactionLimits.MAX_COMMIT_BYTES);

  /// Estimates the heap of a run. Its writes count twice, as plaintext and as ciphertext.
  private static int heapFor(int commitBytes, int readBytes) {
    return 2 * commitBytes + readBytes;
  }

  public Share newShare() {
    return new Share();
  }

  /// What the current run of one call holds. A method that finds no room throws `OVERLOADED`.
  public final class Share {
    /// What the run needs, whether or not it has had to reserve it.
    private int neededBytes;

    // What this share holds of each budget.
    private int runningBytes;
    private int pendingBytes;

    private int bytesToReserveAtStart;
    private boolean isClosed;

    private Share() {}

    /// Reserves memory up front if an earlier run of this call found no room: four times what that
    /// run needed, up to the size of the largest run. Otherwise, large runs could keep failing
    /// halfway, because each holds memory that another needs.
    synchronized void startRun() {
      if (!tryGrowTo(bytesToReserveAtStart)) {
        throw overloaded();
      }
    }

    synchronized void growTo(int commitBytes, int readBytes) {
      int needed = heapFor(commitBytes, readBytes);
      if (!tryGrowTo(needed)) {
        bytesToReserveAtStart = Math.min(LARGEST_RUN_BYTES, 4 * needed);
        throw overloaded();
      }
      neededBytes = needed;
    }

    private boolean tryGrowTo(int needed) {
      if (needed <= Math.max(runningBytes, UNRESERVED_BYTES)) {
        return true;
      }
      if (isClosed || !runningBudget.tryAcquire(needed - runningBytes)) {
        return false;
      }
      runningBytes = needed;
      return true;
    }

    private static Fault overloaded() {
      return LogError.OVERLOADED.fault("Too many large transactions are running.");
    }

    /// Counts a commit toward the pending budget. Of the running budget, the run keeps only what
    /// its commit needs, and gives back what it has read.
    public synchronized void startCommit(int commitBytes) {
      if (isClosed || !pendingBudget.tryAcquire(commitBytes)) {
        throw LogError.OVERLOADED.fault("Too many writes are waiting for the log.");
      }
      pendingBytes = commitBytes;
      int kept = Math.min(runningBytes, heapFor(commitBytes, 0));
      runningBudget.release(runningBytes - kept);
      runningBytes = kept;
    }

    /// Counts a run without a commit toward the pending budget, while its result waits for a read
    /// barrier. What it still holds of the running budget is not counted again.
    public synchronized void startWait() {
      int uncounted = Math.max(0, neededBytes - runningBytes);
      if (isClosed || !pendingBudget.tryAcquire(uncounted)) {
        throw LogError.OVERLOADED.fault("Too many transactions are waiting for the log.");
      }
      pendingBytes = uncounted;
    }

    public synchronized void release() {
      // Most runs hold nothing, and need not contend for the semaphores.
      if (runningBytes > 0 || pendingBytes > 0) {
        runningBudget.release(runningBytes);
        pendingBudget.release(pendingBytes);
      }
      neededBytes = 0;
      runningBytes = 0;
      pendingBytes = 0;
    }

    /// Releases the share for good, even if its function never returns.
    public synchronized void close() {
      isClosed = true;
      release();
    }
  }
}
