// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.pawl.core.internal.replica.Race;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.testkit.Deadline;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Races the pools of a node against their own shutdown.
final class ThreadOwnerRaceTest {
  @Test
  void a_task_that_is_submitted_during_a_shutdown_is_either_refused_or_run() {
    Race.repeat(
        500,
        () -> {
          ThreadOwner threads = new ThreadOwner();
          Executor pool = threads.pool(ThreadRole.LIFECYCLE, 1);
          Runnable submit = () -> runUnlessRefused(pool);

          Race.run(submit, submit, threads::close);
        });
  }

  private static void runUnlessRefused(Executor pool) {
    try {
      Deadline.join(runAsync(() -> {}, pool));
    } catch (RejectedExecutionException closed) {
      // The submitter knows that its task will not run.
    }
  }

  /// Each task arrives just as a worker retires, and a closed pool also ends that worker's thread.
  @Test
  void no_task_is_lost_while_workers_retire_and_exit() {
    Race.repeat(
        20,
        () -> {
          ThreadOwner threads = new ThreadOwner();
          Executor pool = threads.pool(ThreadRole.CALLBACK, 1);
          Race.run(() -> runOneAfterAnother(pool), threads::close);
          try (ThreadOwner open = new ThreadOwner()) {
            runOneAfterAnother(open.pool(ThreadRole.CALLBACK, 1));
          }
        });
  }

  /// Spins, because a thread that is parked wakes up only after the worker has retired.
  private static void runOneAfterAnother(Executor pool) {
    for (int i = 0; i < 200; i++) {
      CompletableFuture<Void> task = runAsync(() -> {}, pool);
      for (int spins = 0; spins < 1000 && !task.isDone(); spins++) {
        Thread.onSpinWait();
      }
      Deadline.join(task);
    }
  }

  @Test
  void blocked_callbacks_are_released_by_a_later_one_while_the_pool_closes() {
    int blocked = Runtime.getRuntime().availableProcessors() + 1;
    Race.repeat(
        20,
        () -> {
          ThreadOwner threads = new ThreadOwner();
          Executor pool = threads.elasticPool(ThreadRole.CALLBACK, blocked + 1);
          CompletableFuture<Void> gate = new CompletableFuture<>();
          Runnable blockAndRelease =
              () -> {
                List<CompletableFuture<Void>> tasks =
                    Stream.generate(() -> runAsync(gate::join, pool)).limit(blocked).toList();
                pool.execute(() -> gate.complete(null));
                tasks.forEach(Deadline::join);
              };

          Race.run(blockAndRelease, threads::close);
        });
  }
}
