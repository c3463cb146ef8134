// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MetricsTest {
  private static final Table<Integer, String> JOBS = Table.of("job", Codec.INTEGER, Codec.UTF_8);

  @TempDir Path home;

  @Test
  void rows_are_known_while_the_node_has_them_and_the_counters_outlast_it() {
    try (Nodes nodes = new Nodes(home, 2)) {
      assertHasOnlyCounters(nodes.start(1).metrics(), /* commits= */ 0, /* conflicts= */ 0);
      nodes.stop(1);

      Node node = nodes.start(0);
      node.awaitReady(Deadline.TIMEOUT);
      assertThat(node.metrics().rows()).hasValue(0);
      assertThat(node.metrics().isLeader()).isTrue();

      commitTwiceWithOneConflict(node.database());
      node.database().transact(tx -> tx.get(JOBS, 0));
      Deadline.await(() -> node.metrics().rows().equals(OptionalLong.of(2)));

      node.close();
      assertHasOnlyCounters(node.metrics(), /* commits= */ 2, /* conflicts= */ 1);
    }
  }

  private static void commitTwiceWithOneConflict(Database database) {
    CompletableFuture<Void> hasRead = new CompletableFuture<>();
    CompletableFuture<Void> isChanged = new CompletableFuture<>();
    CompletableFuture<Void> copy =
        database
            .async()
            .run(tx -> {
              String job = tx.get(JOBS, 0).orElse("");
              hasRead.complete(null);
              join(isChanged);
              tx.put(JOBS, 1, job);
            });
    join(hasRead);
    database.run(tx -> tx.put(JOBS, 0, ""));
    isChanged.complete(null);
    join(copy);
  }

  private static void assertHasOnlyCounters(Metrics metrics, long commits, long conflicts) {
    assertThat(metrics)
        .returns(commits, Metrics::commits)
        .returns(conflicts, Metrics::conflicts)
        .returns(OptionalLong.empty(), Metrics::rows)
        .returns(false, Metrics::isLeader)
        .returns(Optional.empty(), Metrics::lastBackup)
        .returns(Optional.empty(), Metrics::certificateExpiry)
        .returns(Optional.empty(), it -> it.activeKeyAge(DataKey.Purpose.RAFT))
        .returns(OptionalLong.empty(), Metrics::keyRingSize)
        .returns(OptionalLong.empty(), Metrics::epochsLeft);
  }
}
