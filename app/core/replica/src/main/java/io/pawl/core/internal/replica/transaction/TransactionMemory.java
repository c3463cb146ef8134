// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.util.concurrent.Semaphore;

/// Limits the heap that a node's transactions hold together. Nothing here waits: a run that finds
/// no room is discarded, and its call tries again after a backoff. Thread-safe.
public final class TransactionMemory {
  /// The memory that a run may use without reserving it, so that slow, large runs cannot starve
  /// small ones.
  private static final int FREE_BYTES = 64 << 10;

  private static final int LARGEST_RUN =
      footprint(TransactionLimits.MAX_COMMIT_BYTES, TransactionLimits.MAX_READ_BYTES);

  private final Semaphore runBytes = new Semaphore(2 * LARGEST_RUN);

  /// Limits the total size of the runs that are waiting for the log. Small runs count too, because
  /// any number of them can be waiting.
  private final Semaphore pendingBytes = new Semaphore(4 * TransactionLimits.MAX_COMMIT_BYTES);

  /// A write is held both as plaintext and as ciphertext.
  private static int footprint(int commitBytes, int readBytes) {
    return 2 * commitBytes + readBytes;
  }

  public Share newShare() {
    return new Share();
  }

  /// What the current run of one call holds. A method that finds no room throws `OVERLOADED`.
  public final class Share {
    /// What the run needs, whether or not it has had to reserve it.
    private int used;

    private int running;
    private int pending;
    private int reservedAtStart;
    private boolean isClosed;

    private Share() {}

    /// Reserves memory up front if an earlier run of this call found no room: four times what that
    /// run needed, up to the size of the largest run. Otherwise, large runs could keep failing
    /// halfway, because each holds memory that another needs.
    synchronized void startRun() {
      if (!tryGrowTo(reservedAtStart)) {
        throw overloaded();
      }
    }

    synchronized void growTo(int commitBytes, int readBytes) {
      int needed = footprint(commitBytes, readBytes);
      if (!tryGrowTo(needed)) {
        reservedAtStart = Math.min(LARGEST_RUN, 4 * needed);
        throw overloaded();
      }
      used = needed;
    }

    private boolean tryGrowTo(int needed) {
      if (needed <= Math.max(running, FREE_BYTES)) {
        return true;
      }
      if (isClosed || !runBytes.tryAcquire(needed - running)) {
        return false;
      }
      running = needed;
      return true;
    }

    private static Fault overloaded() {
      return LogError.OVERLOADED.fault("Too many large transactions are running.");
    }

    /// Keeps only what the run needs while it waits for the log.
    public synchronized void startCommit(int commitBytes) {
      if (isClosed || !pendingBytes.tryAcquire(commitBytes)) {
        throw LogError.OVERLOADED.fault("Too many writes are waiting for the log.");
      }
      pending = commitBytes;
      int kept = Math.min(running, footprint(commitBytes, 0));
      runBytes.release(running - kept);
      running = kept;
    }

    /// Counts what a run without a commit has read, while its result waits for a read barrier.
    public synchronized void startWait() {
      int uncounted = Math.max(0, used - running);
      if (isClosed || !pendingBytes.tryAcquire(uncounted)) {
        throw LogError.OVERLOADED.fault("Too many transactions are waiting for the log.");
      }
      pending = uncounted;
    }

    public synchronized void release() {
      // Most runs hold nothing, and need not contend for the semaphores.
      if (running > 0 || pending > 0) {
        runBytes.release(running);
        pendingBytes.release(pending);
      }
      used = 0;
      running = 0;
      pending = 0;
    }

    /// Releases the share for good, even if its function never returns.
    public synchronized void close() {
      isClosed = true;
      release();
    }
  }
}
