// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/// Limits the calls in progress on a node. A call counts until it has ended, and until its function
/// and callbacks have left Pawl's threads, so this also limits the threads that they can block.
/// Thread-safe.
///
/// An asynchronous call beyond the limit is refused, because nothing else would bound a queue of
/// them. A blocking call waits for a slot instead. Each one takes a thread of the application, and
/// so those threads bound the queue.
final class CallLimit {
  /// Bound while a thread runs a task that holds a slot.
  private static final ScopedValue<Slot> HELD_BY_THIS_THREAD = ScopedValue.newInstance();

  private final int limit;

  /// The slots in use. [#enqueue] and [Slot#hold] can take this beyond the limit.
  @GuardedBy("this")
  private int taken;

  /// In the order of their arrival. Empty unless the limit has been reached.
  @GuardedBy("this")
  private final SequencedSet<Slot> waiting = new LinkedHashSet<>();

  CallLimit(int limit) {
    this.limit = limit;
  }

  /// Returns empty at the limit. Otherwise, the caller must release the slot when its call ends.
  synchronized Optional<Slot> tryAcquire() {
    return taken < limit ? Optional.of(take()) : Optional.empty();
  }

  private synchronized Slot take() {
    taken++;
    return new Slot(CompletableFuture.completedFuture(null));
  }

  /// Returns a slot that may have to wait. The caller must release it, even if it still waits.
  ///
  /// A callback that makes a blocking call may exceed the limit. It already holds a slot, so if all
  /// callbacks waited for a second one, none would ever become free.
  synchronized Slot enqueue() {
    if (taken < limit || HELD_BY_THIS_THREAD.isBound()) {
      return take();
    }
    Slot slot = new Slot(new CompletableFuture<>());
    waiting.add(slot);
    return slot;
  }

  /// Ends a slot's wait or frees its place, and returns the waiting slot that gets that place. A
  /// place beyond the limit is not reassigned.
  private synchronized Optional<Slot> vacate(Slot slot) {
    if (waiting.remove(slot)) {
      return Optional.empty();
    }
    if (taken > limit || waiting.isEmpty()) {
      taken--;
      return Optional.empty();
    }
    return Optional.of(waiting.removeFirst());
  }

  private synchronized void takeAgain() {
    taken++;
  }

  /// One call's place within the limit.
  final class Slot {
    /// Counts the call itself, and each of its tasks that is queued or running.
    private final AtomicInteger holders = new AtomicInteger(1);

    private final CompletableFuture<Void> admission;

    private Slot(CompletableFuture<Void> admission) {
      this.admission = admission;
    }

    /// Completes once the call may start, on a thread that must not block.
    CompletableFuture<Void> admission() {
      return admission;
    }

    /// Returns an executor whose tasks hold this slot until they return.
    ///
    /// @param threads throws only if it does not run the task
    Executor heldOn(Executor threads) {
      return task -> {
        hold();
        try {
          threads.execute(() -> runAndRelease(task));
        } catch (RuntimeException | Error rejected) {
          release();
          throw rejected;
        }
      };
    }

    private void runAndRelease(Runnable task) {
      try {
        ScopedValue.where(HELD_BY_THIS_THREAD, this).run(task);
      } finally {
        release();
      }
    }

    /// Adds a holder. If a task is submitted just after its call has released the slot, the slot
    /// counts toward the limit again.
    private void hold() {
      if (holders.getAndIncrement() == 0) {
        takeAgain();
      }
    }

    void release() {
      if (holders.decrementAndGet() == 0) {
        vacate(this).ifPresent(next -> next.admission.complete(null));
      }
    }
  }
}
