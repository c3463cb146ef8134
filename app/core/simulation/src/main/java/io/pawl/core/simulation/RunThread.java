// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives a run a thread of its own. Otherwise, it would inherit the previous run's thread-local
 * cipher, which refuses to encrypt twice in a row with the same key and nonce.
 */
final class RunThread {
  private static final long POLL_MILLIS = 50;

  private RunThread() {}

  /** Waits for a run, and returns what it has thrown. */
  static Optional<Throwable> failureOf(Runnable run) {
    FutureTask<Boolean> task = new FutureTask<>(run, true);
    try (ThreadOwner threads = new ThreadOwner()) {
      return await(task, threads.start(ThreadRole.SIMULATION, task));
    }
  }

  private static Optional<Throwable> await(Future<?> task, Thread thread) {
    while (!isJoining(thread)) {
      try {
        Uninterruptibles.getUninterruptibly(task, POLL_MILLIS, TimeUnit.MILLISECONDS);
        return Optional.empty();
      } catch (ExecutionException e) {
        return Optional.of(Threads.causeOf(requireNonNull(e.getCause())));
      } catch (TimeoutException stillRunning) {
        // Check again.
      }
    }
    AssertionError deadlock =
        new AssertionError(
            "The test has joined a future, which stops the whole cluster. Use cluster.await.");
    deadlock.setStackTrace(thread.getStackTrace());
    return Optional.of(deadlock);
  }

  private static boolean isJoining(Thread thread) {
    Object blocker = LockSupport.getBlocker(thread);
    return blocker != null && blocker.getClass().getNestHost() == CompletableFuture.class;
  }
}
