// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Where the steps of an asynchronous call run.
public interface Threads {
  /// For a caller that may block. Each step runs on the thread that finished the previous one.
  Threads DIRECT =
      new Threads() {
        @Override
        public <T> CompletableFuture<T> blocking(Supplier<T> task) {
          return CompletableFuture.supplyAsync(task, Runnable::run);
        }

        @Override
        public <T> CompletableFuture<T> resume(CompletableFuture<T> future) {
          return future;
        }
      };

  /// Runs a task that may block, for example on a disk or a KEK.
  <T> CompletableFuture<T> blocking(Supplier<T> task);

  /// Returns to the caller's threads once the future completes.
  <T> CompletableFuture<T> resume(CompletableFuture<T> future);

  /// The exception with which a step has failed, without the wrapper that a future adds.
  static Throwable causeOf(Throwable thrown) {
    return thrown instanceof CompletionException && thrown.getCause() != null
        ? causeOf(thrown.getCause())
        : thrown;
  }
}
