// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.common.base.Throwables;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// An application's thread, for the duration of one blocking operation. Thread-safe.
///
/// Inside Pawl, a call that has to wait is a chain of futures. A blocking operation starts the same
/// chain, but offers its own thread as the executor for all of the application's code. That thread
/// runs an [EventLoop] until the last future has completed. It takes no other part in the call, so
/// an interrupt cannot reach the log or a connection.
///
/// An interrupt *cancels* the operation, which fails its [Call] as a timeout would. The call knows
/// whether a commit is under way, and so whether its outcome is unknown. There are three places at
/// which an interrupt is noticed:
///
/// - Before a call starts, so that a thread which is already interrupted changes nothing.
/// - In the event loop, while the thread waits.
/// - In the function, at each read or write, and once more when it returns.
final class BlockedCaller {
  private static final String INTERRUPT_DETAIL = "The calling thread was interrupted.";

  private final Thread thread = Thread.currentThread();
  private final Executor executor;

  /// Completes with the failure that an interrupt, or the cancellation of a future, causes.
  private final CompletableFuture<Throwable> cancellation;

  private BlockedCaller(Executor executor, CompletableFuture<Throwable> cancellation) {
    this.executor = executor;
    this.cancellation = cancellation;
  }

  /// Starts an operation, and runs its tasks until it has ended.
  ///
  /// @throws Exception what a [guarded][#guard] function has thrown, or else the failure of the
  ///   operation. A [Fault] gets this thread's stack
  static <T> T await(
      EventLoop eventLoop,
      CompletableFuture<Throwable> cancellation,
      Function<BlockedCaller, CompletableFuture<T>> operation)
      throws Exception {
    CompletableFuture<T> result =
        eventLoop.run(
            executor -> operation.apply(new BlockedCaller(executor, cancellation)),
            /* onInterrupt= */ () -> cancellation.complete(interrupted()));
    if (!result.isCompletedExceptionally()) {
      return result.join();
    }
    // Take the failure with `handle`, because `join` would wrap it and record another stack trace.
    // Stack traces are most of the cost of a failed call.
    Throwable failure = result.handle((_, thrown) -> forCaller(Failures.causeOf(thrown))).join();
    Throwables.throwIfInstanceOf(failure, Error.class);
    throw (Exception) failure;
  }

  private static Throwable forCaller(Throwable failure) {
    return switch (failure) {
      case ApplicationException own -> own.thrown;
      // Several calls may fail with the same fault, so each caller gets a copy.
      case Fault fault -> Faults.withCurrentStack(fault);
      default -> failure;
    };
  }

  /// Runs tasks on this caller's thread. Any task that is left when the operation ends is lost.
  Executor executor() {
    return executor;
  }

  /// Makes an interrupt fail this call. Use it just before the call starts.
  void cancelOnInterrupt(Call<?> call) {
    checkInterrupt();
    cancellation.thenAccept(call.outcome()::fail);
  }

  /// Cancels the operation if this is the caller's thread, and that thread has been interrupted.
  void checkInterrupt() {
    if (Thread.currentThread().equals(thread) && thread.isInterrupted()) {
      cancellation.complete(interrupted());
    }
  }

  /// Returns a function whose exceptions reach the caller as they are, and which cancels the
  /// operation if it was interrupted.
  <T> Run.Function<T> guard(Run.Function<T> function) {
    Run.Function<T> wrapped = ApplicationException.wrapping(function);
    return run -> {
      try {
        T value = wrapped.apply(run);
        checkInterrupt();
        return value;
      } catch (ApplicationException own) {
        if (own.thrown instanceof InterruptedException) {
          thread.interrupt();
          cancellation.complete(own);
        } else if (thread.isInterrupted()) {
          // The function may have thrown only because it read stale rows. An interrupted call
          // cannot wait for the read barrier that would show that, so it reports the interrupt.
          cancellation.complete(CoreError.INTERRUPTED.fault(own.thrown, INTERRUPT_DETAIL));
        }
        throw own;
      }
    };
  }

  private static Fault interrupted() {
    return CoreError.INTERRUPTED.fault(INTERRUPT_DETAIL);
  }
}
