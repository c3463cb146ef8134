// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.concurrent.Executor;

/// The threads on which an application's code runs. The pools are separate, so that code which
/// blocks in one delays nothing in the others.
public final class ApplicationExecutors {
  /// Runs the functions of transactions and reads.
  final Executor functions;

  /// Completes the application's futures, even after its node has stopped.
  final Executor callbacks;

  /// Runs the functions and the listeners of watches, even after their node has stopped.
  final Executor watches;

  /// Runs a blocking call's function on its caller's thread.
  final EventLoop eventLoop;

  public ApplicationExecutors(
      Executor functions, Executor callbacks, Executor watches, EventLoop eventLoop) {
    this.functions = functions;
    this.callbacks = callbacks;
    this.watches = watches;
    this.eventLoop = eventLoop;
  }
}
