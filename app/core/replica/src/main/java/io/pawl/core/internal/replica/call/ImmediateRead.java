// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.core.internal.replica.transaction.TransactionMemory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The first attempt of a blocking read that has nothing to wait for: a stale read, or any read on
/// a sole member that has applied its log. Thread-safe.
///
/// A [TransactionCall] is built to wait. It takes a place within the [CallLimit], sets a timer for
/// its deadline, and joins the [RunningCalls], so that it can be ended from outside. Each of these
/// takes a lock that all calls share, and together they cost more than reading a cached row.
///
/// This read needs none of them, because it holds nothing but its caller's thread, which nobody can
/// release before the function returns. It checks the deadline and the node's stop itself, at each
/// of the function's reads and once more at the end.
final class ImmediateRead<T> {
  private final Call<T> call;
  private final BlockedCaller caller;
  private final RunningCalls running;

  ImmediateRead(Call<T> call, BlockedCaller caller, RunningCalls running) {
    this.call = call;
    this.caller = caller;
    this.running = running;
  }

  /// Runs the function on this thread, and ends the call with its outcome. It leaves the call open
  /// for a [TransactionCall] if the read has to wait, or fails in a way that is retried.
  void attempt(CallMode mode, Run.Function<T> function, TransactionMemory memory) {
    try {
      Replica replica = call.serving();
      if (needsNoBarrier(mode, replica)) {
        caller.cancelOnInterrupt(call);
        call.describeWait("The function is still running.");
        end(run(function, replica, memory));
      }
    } catch (RuntimeException failure) {
      if (!hasEnded() && !call.isRetryable(failure)) {
        call.outcome().fail(failure);
      }
    }
  }

  private static boolean needsNoBarrier(CallMode mode, Replica replica) {
    return switch (mode) {
      case TRANSACT -> false;
      case READ -> replica.consensus().log().isCurrent();
      case READ_STALE -> replica.consensus().freshness().canServeStaleReads();
    };
  }

  private CompletableFuture<T> run(
      Run.Function<T> function, Replica replica, TransactionMemory memory) {
    Run.Context context =
        new Run.Context(
            Run.Access.READ_ONLY,
            replica.transactions(),
            memory.newShare(),
            this::hasEnded,
            /* trigger= */ Optional.empty(),
            CallObserver.Runs.UNOBSERVED);
    return Run.execute(function, context).result();
  }

  /// The function's own exception is final, even if it looks like one that Pawl retries.
  private void end(CompletableFuture<T> result) {
    if (!hasEnded()) {
      result.whenComplete(call.outcome()::complete);
    }
  }

  /// Fails the call if its thread was interrupted, its node has stopped, or its time is up.
  private boolean hasEnded() {
    caller.checkInterrupt();
    running.abortReason().ifPresent(call.outcome()::fail);
    call.failIfOverdue();
    return call.outcome().hasEnded();
  }
}
