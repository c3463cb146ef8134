// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.annotations.VisibleForTesting;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;

/// Tracks this member's applied index, and wakes the reads that are waiting for it to advance.
final class AppliedIndex {
  @GuardedBy("this")
  private final Queue<Waiter> waiters =
      new PriorityQueue<>(Comparator.comparingLong(Waiter::index));

  /// Written under the lock, and read without it.
  private volatile long applied = RaftLog.INVALID_LOG_INDEX;

  private record Waiter(long index, CompletableFuture<Boolean> barrier) {}

  boolean hasReached(long index) {
    return applied >= index;
  }

  /// Completes the barrier with true once `index` is applied. The caller may complete it sooner, on
  /// a timeout, which removes it from the queue.
  void completeAt(long index, CompletableFuture<Boolean> barrier) {
    Waiter waiter = new Waiter(index, barrier);
    if (addIfAhead(waiter)) {
      barrier.thenRun(() -> remove(waiter));
    } else {
      barrier.complete(true);
    }
  }

  void advanceTo(long index) {
    List<Waiter> reached = new ArrayList<>();
    synchronized (this) {
      applied = Math.max(applied, index);
      while (!waiters.isEmpty() && waiters.element().index() <= applied) {
        reached.add(waiters.remove());
      }
    }
    // Outside the lock, because completing a barrier runs the code that waits for it.
    reached.forEach(waiter -> waiter.barrier().complete(true));
  }

  private synchronized boolean addIfAhead(Waiter waiter) {
    return waiter.index() > applied && waiters.add(waiter);
  }

  private synchronized void remove(Waiter waiter) {
    waiters.remove(waiter);
  }

  @VisibleForTesting
  synchronized int waiterCount() {
    return waiters.size();
  }
}
