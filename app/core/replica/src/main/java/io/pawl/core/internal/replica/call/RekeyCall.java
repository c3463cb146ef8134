// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.Rekey;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Takes the steps of a {@link Rekey} until it is done. Each step is a call of its own, so the rekey
 * may take any length of time, provided that it makes progress.
 */
final class RekeyCall {

  private final Calls calls;
  private final Consumer<Rekey.Progress> listener;
  private final CompletableFuture<Void> result = new CompletableFuture<>();

  private volatile CompletableFuture<?> running = completedFuture(this);

  RekeyCall(Calls calls, Consumer<Rekey.Progress> listener) {
    this.calls = calls;
    this.listener = listener;
  }

  /** Canceling the result stops the retries of the current step, and prevents any further one. */
  CompletableFuture<Void> start() {
    continueAfter(calls.run((replica, attempt) -> replica.keys().rekey().begin(attempt)));
    var unused = result.whenComplete((done, failure) -> running.cancel(false));
    return result;
  }

  private void continueAfter(CompletableFuture<Rekey.Progress> step) {
    running = step;
    var unused =
        step.thenAccept(this::report)
            .whenComplete(
                (reported, failure) -> {
                  if (failure != null) {
                    result.completeExceptionally(Threads.causeOf(failure));
                  }
                });
  }

  private void report(Rekey.Progress progress) {
    if (result.isDone()) {
      return;
    }
    listener.accept(progress);
    if (progress.stage() == Rekey.Stage.DONE) {
      result.complete(null);
    } else if (!result.isDone()) {
      continueAfter(
          calls.runLong(
              Rekey.OBSTACLES,
              (replica, attempt) -> replica.keys().rekey().step(progress.since(), attempt)));
    }
  }
}
