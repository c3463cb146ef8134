// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/// The threads on which an application's code runs. The pools are separate, so that code which
/// blocks in one delays nothing in the others.
///
/// @param functions runs the functions of transactions and reads
/// @param callbacks completes the application's futures, even after its node has stopped
/// @param watches runs the functions and the listeners of watches, even after its node has stopped
/// @param caller runs a blocking call's function on its caller's thread
public record ApplicationExecutors(
    Executor functions, Executor callbacks, Executor watches, Caller caller) {

  /// The event loop in which a [BlockedCaller] waits. A simulation has its own.
  public interface Caller {
    /// Runs the tasks on the calling thread, which keeps its interrupt flag.
    Caller BLOCKS =
        new Caller() {
          @Override
          public <T> CompletableFuture<T> await(
              Function<Executor, CompletableFuture<T>> call, Runnable onInterrupt) {
            BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
            CompletableFuture<T> result = call.apply(tasks::add);
            boolean wasInterrupted = false;
            while (!result.isDone()) {
              try {
                tasks.take().run();
              } catch (InterruptedException e) {
                wasInterrupted = true;
                onInterrupt.run();
              }
            }
            if (wasInterrupted) {
              Thread.currentThread().interrupt();
            }
            return result;
          }
        };

    /// Starts a call, and returns its future once that has completed.
    ///
    /// @param call must complete its future in a task of the executor that it receives
    /// @param onInterrupt must make the call end soon
    <T> CompletableFuture<T> await(
        Function<Executor, CompletableFuture<T>> call, Runnable onInterrupt);
  }
}
