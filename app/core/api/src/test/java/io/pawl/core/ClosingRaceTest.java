// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.Race;
import io.pawl.ports.support.DirectoryLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Closes real nodes at the moments when their threads are starting or busy.
@Execution(ExecutionMode.CONCURRENT)
final class ClosingRaceTest {
  @TempDir Path home;

  @Test
  void a_node_that_is_looking_for_its_cluster_is_closed_once_any_close_returns() {
    try (Nodes nodes = new Nodes(home, 2)) {
      NodeBuilder joiner = nodes.builder(1);

      Race.repeat(
          10,
          () -> {
            Node node = joiner.start();
            Race.run(
                node::close,
                () -> {
                  node.close();
                  requireUnlocked(nodes.data(1));
                });
          });
    }
  }

  private static void requireUnlocked(Path data) {
    try {
      DirectoryLock.acquire(data.resolve("pawl.internal"), "lock").close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void every_call_ends_and_no_acknowledged_write_is_lost_when_a_busy_node_closes() {
    NodeBuilder builder =
        Node.builder()
            .data(home.resolve("data"))
            .store("mvstore")
            .kek(KekSource.generate(home.resolve("kek")));
    builder.database(builder.create());
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    Race.repeat(
        3,
        () -> {
          Node node = builder.start();
          CountDownLatch busy = new CountDownLatch(10);
          Runnable writer = () -> writeUntilRefused(node, acknowledged, busy);
          Race.run(
              writer,
              writer,
              () -> {
                Uninterruptibles.awaitUninterruptibly(busy);
                node.close();
              });
        });

    try (Node node = builder.start()) {
      assertThat(acknowledged).allMatch(key -> join(Ledger.get(node.database(), key)).isPresent());
    }
  }

  private static void writeUntilRefused(Node node, Set<String> acknowledged, CountDownLatch busy) {
    while (true) {
      String key = UUID.randomUUID().toString();
      try {
        join(Ledger.put(node.database(), key, "value"));
      } catch (CompletionException e) {
        assertThat(e).cause().hasMessageContaining("shutting down");
        return;
      }
      acknowledged.add(key);
      busy.countDown();
    }
  }
}
