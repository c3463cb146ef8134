// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A cluster keeps serving while one of its members stops.
@Execution(ExecutionMode.CONCURRENT)
final class FailoverTest {
  @TempDir Path directory;

  @Test
  void a_write_survives_the_loss_of_any_member_and_calls_wait_for_failover() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "rocksdb", "mvstore", "rocksdb")) {
      int first = cluster.leader();
      for (int i = 0; i < cluster.size(); i++) {
        int lost = (first + i) % cluster.size();
        cluster.node(lost).put("key" + i, SECRET + i);
        cluster.stop(lost);
        for (int other = 0; other < cluster.size(); other++) {
          if (other != lost) {
            assertThat(cluster.node(other).get("key" + i)).isEqualTo(SECRET + i);
            cluster.node(other).put("any", SECRET);
          }
        }
        cluster.start(lost);
        cluster.awaitReady();
      }
    }
  }

  @Test
  @Tag("faults")
  void a_stopping_leader_is_not_ready_and_hands_over_while_it_still_serves() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "mvstore", "mvstore", "mvstore")) {
      TestNode leader = cluster.node(cluster.leader());
      Node node = leader.embedded().node();

      CompletableFuture<Void> stopped =
          CompletableFuture.runAsync(
              () -> node.drainAndClose(Duration.ofSeconds(10)),
              task -> new Thread(task, "stop").start());

      Deadline.await(
          () -> "it follows another member",
          () -> !List.of("", leader.config.name).contains(leader.leader()));
      assertThat(node.health().problems()).singleElement().asString().contains("shutting down");
      leader.put("late", SECRET);
      Deadline.join(stopped);
    }
  }
}
