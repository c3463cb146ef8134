// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.RunningWatch;
import io.pawl.core.internal.replica.call.WatchListener;
import io.pawl.domain.fault.Fault;
import java.util.Optional;

/// A function that runs again whenever what it has read changes. Thread-safe.
///
/// @see Database#watch
public final class Watch implements AutoCloseable {

  private final RunningWatch<?> watch;

  /// Receives a watch's results. Its methods are called one at a time, and may block or make calls.
  /// If one throws, the watch ends.
  @FunctionalInterface
  public interface Listener<T> {
    /// Receives the function's result for a state that is at least as recent as the previous one.
    void onResult(T result) throws Exception;

    /// Learns that the last result may be outdated, most often because the node has not reached a
    /// quorum for five seconds. The watch keeps trying, and the next result shows that it is
    /// current again. By default, this does nothing.
    default void onStale(Fault reason) throws Exception {}

    /// Learns that the watch has ended without being closed. No other call follows. By default,
    /// this does nothing.
    ///
    /// @param cause as for [Watch#failure]
    default void onFailure(Throwable cause) throws Exception {}
  }

  <T> Watch(Calls calls, CheckedFunction<View, T, ?> function, Listener<? super T> listener) {
    requireNonNull(listener);
    // `WatchListener` has the same methods, but is internal, so the API cannot expose it.
    this.watch =
        calls.watch(
            TypedView.adaptQuery(function),
            new WatchListener<T>() {
              @Override
              public void onResult(T result) throws Exception {
                listener.onResult(result);
              }

              @Override
              public void onStale(Fault reason) throws Exception {
                listener.onStale(reason);
              }

              @Override
              public void onFailure(Throwable cause) throws Exception {
                listener.onFailure(cause);
              }
            });
  }

  /// Why the watch has ended: the exception of its function or its listener, or a [Fault], as when
  /// the node has stopped. Empty while the watch is open, and if it was closed.
  public Optional<Throwable> failure() {
    return watch.failure();
  }

  /// Ends the watch, without waiting for a call of the listener that is already under way. After a
  /// failure, this ends the node's [warning][Warning.Kind#WATCH_FAILED].
  @Override
  public void close() {
    watch.close();
  }
}
