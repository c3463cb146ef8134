// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/// Tracks the changes to a log, so that its status can be read without blocking. Ratis' log reports
/// its last entry under a lock, which a writer holds while it waits for the disk.
public final class BlockedStatusPatch {
  private final AtomicInteger changesInProgress = new AtomicInteger();
  private volatile @Nullable TermIndex lastEntry;

  /// Returns the last entry, or null if the log is empty.
  public @Nullable TermIndex lastEntry() {
    return lastEntry;
  }

  /// Returns whether a change to the log is in progress, or an entry has yet to be synced.
  public boolean isWaitingForDisk(RaftLog log) {
    TermIndex last = lastEntry;
    return changesInProgress.get() > 0 || (last != null && last.getIndex() > log.getFlushIndex());
  }

  /// Runs a change to the log, and records its new last entry. [PatchedLog] calls this for each
  /// append, truncation and installed snapshot.
  <T, X extends Exception> T track(RaftLog log, CheckedSupplier<T, X> change) throws X {
    changesInProgress.incrementAndGet();
    try {
      T result = change.get();
      refresh(log);
      return result;
    } finally {
      changesInProgress.decrementAndGet();
    }
  }

  /// Copies the last entry from the log. The lock keeps an older copy from overwriting a newer one.
  synchronized void refresh(RaftLog log) {
    lastEntry = log.getLastEntryTermIndex();
  }
}
