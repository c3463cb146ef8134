// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A fair semaphore whose callers wait without blocking a thread. Thread-safe. */
@SuppressWarnings("CollectionUndefinedEquality") // Waiters are compared by identity.
public final class AsyncSemaphore {
  private final Set<CompletableFuture<Void>> waiting = new LinkedHashSet<>();
  private int available;

  public AsyncSemaphore(int permits) {
    this.available = permits;
  }

  /**
   * Completes once a permit is acquired. A caller that cancels the future leaves the queue, and has
   * no permit to release.
   */
  public synchronized CompletableFuture<Void> acquire() {
    if (available > 0) {
      available--;
      return completedFuture(null);
    }
    CompletableFuture<Void> permit = new CompletableFuture<>();
    waiting.add(permit);
    var unused = permit.whenComplete((granted, cancellation) -> leave(permit));
    return permit;
  }

  private synchronized void leave(CompletableFuture<Void> permit) {
    waiting.remove(permit);
  }

  public void release() {
    CompletableFuture<Void> next;
    do {
      synchronized (this) {
        if (waiting.isEmpty()) {
          available++;
          return;
        }
        next = waiting.iterator().next();
        waiting.remove(next);
      }
    } while (!next.complete(null));
  }
}
