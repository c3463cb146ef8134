// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Changes;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.machine.RequestId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Lets a simulation observe an application's calls, and disturb them by forcing reruns or delaying
/// results. A real node uses [#NONE].
public interface CallObserver {
  CallObserver NONE = new CallObserver() {};

  /// Reports a call of any kind on its caller's thread, before its first attempt.
  ///
  /// @return the executor that is to complete the application's future
  default Executor onStart(Executor callbacks) {
    return callbacks;
  }

  /// Called after [#onStart], for transactions and reads only.
  ///
  /// @param outcome completes before the application learns of it
  default Runs onCall(CallMode mode, CompletableFuture<?> outcome) {
    return Runs.UNOBSERVED;
  }

  /// Reports a new watch, and returns the listener that it is to use.
  default <T> WatchListener<T> onWatch(WatchListener<T> listener) {
    return listener;
  }

  /// Reports an exception that ends a watch, apart from the stop of the node.
  default void onWatchFailure(Throwable failure) {}

  /// Follows the runs of one call's function.
  interface Runs extends Run.Observer {
    Runs UNOBSERVED = new Runs() {};

    /// Called before each run of the function.
    default void onRun() {}

    /// Whether to discard the run that has just ended for no reason, and run again at once.
    default boolean forcesRerun() {
      return false;
    }

    /// Reports what the run that has just ended wants to commit.
    default void onChanges(Changes changes) {}

    /// Reports the ID under which those changes will be proposed.
    default void onCommitStart(RequestId id) {}

    /// Reports why the last run will not commit. A run whose attempt fails is not reported.
    default void onDiscard(Discard reason) {}

    /// Returns the executor that is to complete the application's future, which may delay that.
    default Executor returningOn(Executor callbacks) {
      return callbacks;
    }
  }

  /// Why a run is discarded.
  enum Discard {
    /// Another transaction has written a row that the run read, or is about to.
    CONFLICT,
    /// It is another transaction's turn on the run's rows.
    ROWS_CLAIMED,
    /// The run skipped the read barrier, and no commit has confirmed its reads.
    ROWS_MAY_BE_STALE,
    /// The observer has [asked for it][Runs#forcesRerun].
    FORCED
  }
}
