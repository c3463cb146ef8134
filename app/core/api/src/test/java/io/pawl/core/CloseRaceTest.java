// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closing a node at an awkward moment. */
final class CloseRaceTest {
  private final CompletableFuture<Void> paused = new CompletableFuture<>();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  /** Pauses the thread that creates the lifecycle's thread, inside the constructor of Thread. */
  @SuppressWarnings("ThreadLocalUsage") // It must affect only the threads of one test.
  private final ThreadLocal<Boolean> breakpoint =
      new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean value) {
          if (isInSupervisor(Thread.currentThread(), "report")) {
            paused.complete(null);
            resumed.join();
          }
          return value;
        }
      };

  @Test
  void an_empty_node_closes_while_its_lifecycle_thread_is_starting(@TempDir Path home) {
    NodeBuilder empty = new Nodes(home, 2).builder(1);
    breakpoint.set(true);
    Node node = empty.start();
    breakpoint.remove();
    join(paused);

    Thread closer = new Thread(node::close);
    closer.setDaemon(true);
    closer.start();
    await(() -> "close waits for the lifecycle", () -> isInSupervisor(closer, "await"));
    resumed.complete(null);

    await(() -> "close returns", () -> !closer.isAlive());
  }

  private static boolean isInSupervisor(Thread thread, String method) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(
            it -> it.getClassName().endsWith(".Supervisor") && it.getMethodName().equals(method));
  }
}
