// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.core.internal.replica.transaction.TransactionMemory;
import io.pawl.domain.fault.Fault;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The first attempt of a blocking read that has nothing to wait for: a stale read, or any read on
/// a sole member that has applied its log. Thread-safe.
///
/// A [TransactionCall] is built to wait. It takes a place within the [CallLimit], sets a timer for
/// its deadline, and joins the [RunningCalls], so that it can be ended from outside. Each of these
/// takes a lock that all calls share, and together they cost more than reading a cached row.
///
/// This read needs none of them, because it runs on its caller's thread, which nobody can release
/// before the function returns. It checks the deadline and the node's stop itself, at each of the
/// function's reads and once more at the end. Only that thread ends the call.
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
  /// for a [TransactionCall] if the read cannot start at once, or fails in a way that is retried.
  void attempt(CallMode mode, Run.Function<T> function, TransactionMemory memory) {
    Optional<Replica> replica = replicaIfReady(mode);
    if (replica.isEmpty() || isOver()) {
      return;
    }
    caller.cancelOnInterrupt(call);
    call.describeWait("The function is still running.");
    try {
      CompletableFuture<T> result = run(function, replica.get(), memory);
      failIfOver();
      // The function's own exception is final, even if it looks like one that Pawl retries.
      result.whenComplete(call.outcome()::complete);
    } catch (RuntimeException failure) {
      failIfOver();
      if (!call.isRetryable(failure)) {
        call.outcome().fail(failure);
      }
    }
  }

  private Optional<Replica> replicaIfReady(CallMode mode) {
    try {
      return Optional.of(call.serving()).filter(replica -> needsNoBarrier(mode, replica));
    } catch (Fault _) {
      return Optional.empty(); // The next attempt reports why no member is serving, or waits.
    }
  }

  private static boolean needsNoBarrier(CallMode mode, Replica replica) {
    return mode == CallMode.READ_STALE
        ? replica.consensus().freshness().canServeStaleReads()
        : replica.consensus().log().canSkipBarrier();
  }

  private CompletableFuture<T> run(
      Run.Function<T> function, Replica replica, TransactionMemory memory) {
    Run.Context context =
        new Run.Context(
            Run.Access.READ_ONLY,
            replica.transactions(),
            memory.newShare(),
            this::isOver,
            /* trigger= */ Optional.empty(),
            CallObserver.Runs.UNOBSERVED);
    return Run.execute(function, context).result();
  }

  /// Whether the function must stop. Other threads ask too, to close the reader of a stuck one.
  private boolean isOver() {
    caller.checkInterrupt(); // Does nothing on another thread.
    return call.outcome().hasEnded() || call.isOverdue() || running.abortReason().isPresent();
  }

  private void failIfOver() {
    call.failIfOverdue();
    running.abortReason().ifPresent(call.outcome()::fail);
  }
}
