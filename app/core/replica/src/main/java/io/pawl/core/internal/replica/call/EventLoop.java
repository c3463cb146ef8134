// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.function.Function;

/// The loop in which a [BlockedCaller]'s thread runs the tasks of its own call, such as its
/// function, until that call has ended. A simulation has a loop that waits in virtual time.
public interface EventLoop {
  /// Blocks the calling thread while it has no task. That thread keeps its interrupt flag.
  EventLoop BLOCKING = EventLoop::runBlocking;

  /// Starts a call, runs its tasks, and returns its future once that has completed.
  ///
  /// @param call must complete its future in a task of the executor that it receives
  /// @param onInterrupt must make the call end soon
  <T> CompletableFuture<T> run(Function<Executor, CompletableFuture<T>> call, Runnable onInterrupt);

  private static <T> CompletableFuture<T> runBlocking(
      Function<Executor, CompletableFuture<T>> call, Runnable onInterrupt) {
    BlockingQueue<Runnable> tasks = new LinkedTransferQueue<>();
    CompletableFuture<T> result = call.apply(tasks::add);
    boolean wasInterrupted = false;
    while (!result.isDone()) {
      try {
        tasks.take().run();
      } catch (InterruptedException _) {
        wasInterrupted = true;
        onInterrupt.run();
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return result;
  }
}
