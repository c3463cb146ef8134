// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.domain.fault.Fault;
import java.util.concurrent.CompletableFuture;

/**
 * What a transaction or a read is doing. {@link TransactionState} has the transitions.
 *
 * @param <T> the type of the function's value. A {@code result} is what the function has returned
 *     or thrown, in a future that is already complete
 */
sealed interface Phase<T> {

  /** Whether the phase needs the latest run's share of the memory. */
  default boolean keepsRun() {
    return this instanceof Confirming || this instanceof Committing;
  }

  /** Waits for the first attempt, or for the next one. */
  record Idle<T>() implements Phase<T> {}

  /** Passes a read barrier, because the last run's failure may be due to stale rows. */
  record CatchingUp<T>() implements Phase<T> {}

  /** Runs the function. */
  record Running<T>() implements Phase<T> {}

  /** Passes a read barrier, to learn whether a run without writes has read stale rows. */
  record Confirming<T>(CompletableFuture<T> result, CompletableFuture<Void> readRowsChanged)
      implements Phase<T> {}

  /** Waits for a turn on these keys. */
  record Queueing<T>(WantedKeys keys) implements Phase<T> {}

  /** Proposes a run, in as many attempts as it takes to learn the outcome. */
  record Committing<T>(PendingRun<T> run) implements Phase<T> {}

  /** Fails the attempt. The call backs off and makes another one if the fault is transient. */
  record Failing<T>(Fault fault) implements Phase<T> {}

  /** Passes the result to the caller. */
  record Delivering<T>(CompletableFuture<T> result) implements Phase<T> {}

  /** The call has completed, timed out or been aborted. */
  record Ended<T>() implements Phase<T> {}
}
