// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.domain.fault.Fault;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// A node's calls that may be waiting, so that it can fail them all when it stops. Thread-safe.
final class RunningCalls {
  /// In the order of their start, so that a simulation always aborts them in the same order.
  private final Set<Call<?>> calls = Collections.synchronizedSet(new LinkedHashSet<>());

  private volatile Optional<Fault> abortReason = Optional.empty();

  /// Adds a call that is about to start, and returns the future for its caller. Canceling that
  /// future ends the call.
  ///
  /// @param callbackThreads completes the future
  <T> CompletableFuture<T> add(Call<T> call, Executor callbackThreads) {
    // The empty callback moves the completion, and so the caller's callbacks, to those threads.
    CompletableFuture<T> result =
        call.outcome().future().whenCompleteAsync((_, _) -> {}, callbackThreads);
    // Canceling a future does not affect the one that it depends on, so pass that back.
    result.whenComplete((_, thrown) -> Optional.ofNullable(thrown).ifPresent(call.outcome()::fail));

    // This adds the call before it reads the reason, and abort sets the reason before it reads the
    // calls. If the two race, at least one of them therefore fails the call.
    calls.add(call);
    call.outcome().onEnd(() -> calls.remove(call));
    abortReason.ifPresent(call.outcome()::fail);
    return result;
  }

  Optional<Fault> abortReason() {
    return abortReason;
  }

  /// Fails all current and future calls.
  void abort(Fault reason) {
    abortReason = Optional.of(reason);
    List.copyOf(calls).forEach(call -> call.outcome().fail(reason));
  }
}
