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
/// them. A blocking call waits for its turn instead: each one takes a thread of the application.
final class CallLimit {
  /// Bound while a thread runs a task that holds a slot.
  private static final ScopedValue<Slot> HELD = ScopedValue.newInstance();

  private final int limit;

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
    if (taken < limit || HELD.isBound()) {
      return take();
    }
    Slot slot = new Slot(new CompletableFuture<>());
    waiting.add(slot);
    return slot;
  }

  /// Ends a slot's wait or frees its place, and returns the slot that gets that place.
  private synchronized Optional<Slot> giveUp(Slot slot) {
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
    /// The call itself, and each of its tasks that is queued or running.
    private final AtomicInteger holders = new AtomicInteger(1);

    private final CompletableFuture<Void> turn;

    private Slot(CompletableFuture<Void> turn) {
      this.turn = turn;
    }

    /// Completes once the call may start, on a thread that must not block.
    CompletableFuture<Void> turn() {
      return turn;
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
        ScopedValue.where(HELD, this).run(task);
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
        giveUp(this).ifPresent(next -> next.turn.complete(null));
      }
    }
  }
}
