// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Phaser;

/// Races tasks on real threads. The simulations run on one thread, so they cannot find a missing
/// lock or a lost wake-up. A scenario that hangs fails with the test's timeout, which prints the
/// stack of every thread.
public final class Race {
  /// Multiplies the rounds of every scenario, for a longer search than `mvn verify` makes.
  private static final int EFFORT = Integer.getInteger("pawl.race.effort", 1);

  private Race() {}

  /// Repeats a scenario, because a single round rarely hits a narrow window.
  public static void repeat(int rounds, Runnable scenario) {
    for (int round = 0; round < rounds * EFFORT; round++) {
      scenario.run();
    }
  }

  /// Starts the tasks at the same moment, each on a thread of its own, and waits for all of them.
  ///
  /// @throws AssertionError as soon as a task fails, because the others may be waiting for it
  public static void run(Runnable... tasks) {
    Phaser start = new Phaser(tasks.length);
    CompletableFuture<Void> failure = new CompletableFuture<>();
    List<CompletableFuture<Void>> results = new ArrayList<>();
    for (Runnable task : tasks) {
      results.add(
          CompletableFuture.runAsync(
                  () -> {
                    start.arriveAndAwaitAdvance();
                    task.run();
                  },
                  Race::startThread)
              .whenComplete((done, thrown) -> {
                if (thrown != null) {
                  failure.completeExceptionally(thrown);
                }
              }));
    }
    CompletableFuture<Void> all =
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new));
    try {
      CompletableFuture.anyOf(all, failure).join();
    } catch (CompletionException e) {
      throw new AssertionError("A task of the race failed.", e.getCause());
    }
  }

  private static void startThread(Runnable task) {
    Thread thread = new Thread(task, "race");
    thread.setDaemon(true);
    thread.start();
  }
}
