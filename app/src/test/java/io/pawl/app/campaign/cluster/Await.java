// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.cluster;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits for conditions and for concurrent tasks. */
public final class Await {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private Await() {}

  /** Like {@link Deadline#await}, but leaves the diagnosis to the campaign's own report. */
  public static void until(Supplier<String> description, BooleanSupplier condition) {
    Stopwatch waited = Stopwatch.createStarted();
    while (!condition.getAsBoolean()) {
      if (waited.elapsed().compareTo(Deadline.TIMEOUT) > 0) {
        throw new AssertionError(
            "Timed out after %s s waiting until %s."
                .formatted(Deadline.TIMEOUT.toSeconds(), description.get()));
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
  }

  /** Runs a task on a thread of its own, which does not keep the JVM alive. */
  public static CompletableFuture<Void> inBackground(String name, Runnable task) {
    return CompletableFuture.runAsync(
        task,
        runnable -> {
          Thread thread = new Thread(runnable, name);
          thread.setDaemon(true);
          thread.start();
        });
  }

  /** Runs an action for all items at the same time, and waits until all have finished. */
  public static <T> void inParallel(List<T> items, Consumer<T> action) {
    CompletableFuture.allOf(
            items.stream()
                .map(item -> inBackground(item.toString(), () -> action.accept(item)))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }
}
