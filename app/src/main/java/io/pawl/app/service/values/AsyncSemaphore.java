// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A fair semaphore whose callers wait without blocking a thread. Thread-safe. */
final class AsyncSemaphore {
  private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
  private int available;

  AsyncSemaphore(int permits) {
    this.available = permits;
  }

  synchronized CompletableFuture<Void> acquire() {
    if (available > 0) {
      available--;
      return completedFuture(null);
    }
    CompletableFuture<Void> permit = new CompletableFuture<>();
    waiting.add(permit);
    return permit;
  }

  void release() {
    CompletableFuture<Void> next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        available++;
        return;
      }
    }
    next.complete(null);
  }
}
