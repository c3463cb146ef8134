// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the calls in progress on a node. A call counts until it has ended, and its function and
 * callbacks have returned, so this also limits the threads that they can block. A call beyond the
 * limit is refused rather than queued, because the calls in progress may be waiting for it.
 * Thread-safe.
 */
final class CallLimit {
  private final int limit;
  private final AtomicInteger taken = new AtomicInteger();

  CallLimit(int limit) {
    this.limit = limit;
  }

  /** Returns empty at the limit. Otherwise, the caller must release the slot when its call ends. */
  Optional<Slot> tryAcquire() {
    int before = taken.getAndUpdate(count -> count < limit ? count + 1 : count);
    return before < limit ? Optional.of(new Slot()) : Optional.empty();
  }

  /** One call's place within the limit. */
  final class Slot {
    /** The call itself, and each of its tasks that is queued or running. */
    private final AtomicInteger holders = new AtomicInteger(1);

    private Slot() {}

    /**
     * Returns an executor whose tasks hold this slot until they return.
     *
     * @param threads throws only if it does not run the task
     */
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
        task.run();
      } finally {
        release();
      }
    }

    /**
     * Adds a holder. If a task is submitted just after its call has released the slot, the slot
     * counts toward the limit again.
     */
    private void hold() {
      if (holders.getAndIncrement() == 0) {
        taken.incrementAndGet();
      }
    }

    void release() {
      if (holders.decrementAndGet() == 0) {
        taken.decrementAndGet();
      }
    }
  }
}
