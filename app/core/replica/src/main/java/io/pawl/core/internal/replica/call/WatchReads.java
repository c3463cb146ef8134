// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.LogError;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// The calls that watches make. They take no slot of a [CallLimit], because the watches have a
/// limit of their own.
final class WatchReads {
  private final Call.Host host;
  private final TransactionCall.Shared shared;
  private final RunningCalls running;
  private final Duration readTimeout;

  WatchReads(
      Call.Host host, TransactionCall.Shared shared, RunningCalls running, Duration readTimeout) {
    this.host = host;
    this.shared = shared;
    this.running = running;
    this.readTimeout = readTimeout;
  }

  /// Runs a function that only reads, once the member has applied every acknowledged write.
  <T> CompletableFuture<T> read(Run.Function<T> function, Executor threads) {
    Call<T> call = new Call<>(host, TransactionCall.policy(CallMode.READ, readTimeout));
    var read =
        new TransactionCall<>(
            call,
            CallMode.READ,
            function,
            threads,
            /* checkInterrupt= */ () -> {},
            shared,
            CallObserver.Runs.UNOBSERVED);
    return start(call, read::start);
  }

  /// Fails unless the member can catch up in time. Uses none of the application's threads.
  CompletableFuture<?> probe(Duration timeout) {
    Call<Void> call =
        new Call<>(host, new Call.Policy(Set.of(), timeout, Duration.ZERO, LogError.NO_LEADER));
    return start(call, () -> call.attemptUntilDone(call::barrier));
  }

  private <T> CompletableFuture<T> start(Call<T> call, Runnable firstAttempt) {
    CompletableFuture<T> result = running.add(call, Runnable::run);
    call.start(/* admission= */ completedFuture(null), firstAttempt, Runnable::run);
    return result;
  }
}
