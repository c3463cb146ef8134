// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.domain.fault.Fault;
import java.util.concurrent.CompletableFuture;

/** What ends a {@link Phase}. */
sealed interface Event<T> {

  /**
   * An attempt has started.
   *
   * @param isCurrent whether the member's state is recent enough for any outcome of this call. Only
   *     a first attempt can start on one that is not
   */
  record AttemptStarted<T>(boolean isCurrent) implements Event<T> {}

  /** The attempt has failed, for example for lack of a leader or of memory. */
  record AttemptFailed<T>() implements Event<T> {}

  /** A read barrier has passed, and no result that was waiting for it is still valid. */
  record CaughtUp<T>() implements Event<T> {}

  /** A read barrier has passed, and the rows that the run has read are unchanged. */
  record Confirmed<T>() implements Event<T> {}

  /** The function has written nothing, or has thrown. */
  record Returned<T>(CompletableFuture<T> result, CompletableFuture<Void> readRowsChanged)
      implements Event<T> {}

  /** The function has made writes that can be proposed. */
  record Wrote<T>(PendingRun<T> run) implements Event<T> {}

  /** The function's writes conflict with another transaction's claim. */
  record HeldBack<T>(WantedKeys keys) implements Event<T> {}

  /** Another transaction has changed a row that the run has read, so the run can never commit. */
  record Lost<T>(Changes changes) implements Event<T> {}

  /** The run or its commit has failed for good, and is certain to have had no effect. */
  record Refused<T>(Fault fault) implements Event<T> {}

  record TurnBegan<T>() implements Event<T> {}

  record Committed<T>() implements Event<T> {}

  /** The call has ended, which can happen in any phase. */
  record CallEnded<T>() implements Event<T> {}
}
