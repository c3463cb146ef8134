// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// Runs a task on a thread of its own, out of reach of the caller's interrupts. An interrupt closes
/// any file channel that its thread is using, which would look like a failure of the disk or of the
/// KEK.
final class Uninterruptibly {
  private Uninterruptibly() {}

  /// Waits for the task, and throws what it throws. The caller's interrupt flag is preserved.
  static <T> T call(Supplier<T> task) {
    FutureTask<T> result = new FutureTask<>(task::get);
    try (ThreadOwner threads = new ThreadOwner()) {
      Uninterruptibles.joinUninterruptibly(threads.start(ThreadRole.OPERATION, result));
    }
    try {
      return requireNonNull(Futures.getDone(result));
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(requireNonNull(e.getCause()));
      throw new AssertionError(e);
    }
  }

  /// Like [#call], for a task without a result.
  static void run(Runnable task) {
    call(() -> {
      task.run();
      return true; // Any result but null will do.
    });
  }
}
