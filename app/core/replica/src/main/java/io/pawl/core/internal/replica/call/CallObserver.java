// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.concurrent.CompletableFuture;

/** Lets a simulation follow what an application does. A node has no observer. */
public interface CallObserver {
  CallObserver NONE = new CallObserver() {};

  /**
   * Reports a transaction or a read on its caller's thread, before its first attempt.
   *
   * @param outcome completes before the application learns of it
   */
  default void onCall(CallMode mode, CompletableFuture<?> outcome) {}

  /** Reports a new watch, and returns the listener that it is to use. */
  default <T> RunningWatch.Listener<T> onWatch(RunningWatch.Listener<T> listener) {
    return listener;
  }

  /** Reports an exception that ends a watch, apart from the stop of the node. */
  default void onWatchFailure(Throwable failure) {}
}
