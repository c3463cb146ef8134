// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.harness;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Runs tasks that block, each on its own thread.
public final class Background {
  private Background() {}

  /// Runs a task on a thread of its own, which does not keep the JVM alive.
  public static CompletableFuture<Void> run(String name, Runnable task) {
    return CompletableFuture.runAsync(
        task,
        runnable -> {
          Thread thread = new Thread(runnable, name);
          thread.setDaemon(true);
          thread.start();
        });
  }

  /// Runs an action for all items at the same time, and waits until all have finished.
  public static <T> void forEach(List<T> items, Consumer<T> action) {
    CompletableFuture.allOf(
            items.stream()
                .map(item -> run(item.toString(), () -> action.accept(item)))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }
}
