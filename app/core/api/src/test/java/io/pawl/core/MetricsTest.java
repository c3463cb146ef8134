// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MetricsTest {
  private static final Table<Integer, String> JOBS = Table.of("job", Codec.INTEGER, Codec.UTF_8);

  @TempDir Path home;

  @Test
  void rows_are_known_while_the_node_has_them_and_the_counters_outlast_it() {
    try (Nodes nodes = new Nodes(home, 2)) {
      assertThat(nodes.start(1).metrics()).isEqualTo(withoutRows(0, 0));
      nodes.stop(1);

      Node node = nodes.start(0);
      node.awaitReady(Deadline.TIMEOUT);
      assertThat(node.metrics().rows()).hasValue(0);
      assertThat(node.metrics().isLeader()).isTrue();

      commitTwiceWithOneConflict(node.database());
      join(node.database().transact(tx -> tx.get(JOBS, 0)));
      Deadline.await(() -> node.metrics().rows().equals(OptionalLong.of(2)));

      node.close();
      assertThat(node.metrics()).isEqualTo(withoutRows(2, 1));
    }
  }

  @Test
  @Tag("faults")
  void writes_are_refused_once_the_rows_reach_the_limit_of_the_smallest_member() {
    try (Nodes nodes = new Nodes(home, 2)) {
      Limits small = Limits.DEFAULT.withMaxRows(1000); // A row counts five times.
      nodes.startAll(node -> node == 0 ? nodes.builder(0) : nodes.builder(1).limits(small));
      Node large = nodes.get(0);
      putJobs(large.database(), 0, 100);
      Deadline.await(
          () ->
              large.metrics().rows().equals(OptionalLong.of(100))
                  && large.metrics().rowLimit().orElseThrow() <= 200);
      int limit = (int) large.metrics().rowLimit().orElseThrow();
      assertThat(limit).isGreaterThan(190);

      putJobs(large.database(), 100, limit - 3);
      Deadline.await(() -> large.metrics().rows().equals(OptionalLong.of(limit - 3L)));
      assertThat(large.metrics().rowLimit().orElseThrow()).isGreaterThan(limit - 3);
      assertThat(large.health().writesRefused()).isEmpty();

      putJobs(large.database(), limit - 3, 200);
      Deadline.await(() -> large.health().writesRefused().isPresent());

      assertThatThrownBy(() -> putJobs(large.database(), 200, 201))
          .hasMessageContaining("ROW_LIMIT_REACHED");
      Deadline.await(() -> large.metrics().rows().equals(OptionalLong.of(200)));
      assertThat(large.metrics().rowLimit().orElseThrow()).isBetween(190L, 200L);
      assertThat(large.health().writesRefused().orElseThrow()).contains("n1 has");
      assertThat(large.health().isReady()).isTrue();
    }
  }

  private static void putJobs(Database database, int from, int to) {
    join(database.run(tx -> IntStream.range(from, to).forEach(id -> tx.put(JOBS, id, ""))));
  }

  private static void commitTwiceWithOneConflict(Database database) {
    CompletableFuture<Void> hasRead = new CompletableFuture<>();
    CompletableFuture<Void> isChanged = new CompletableFuture<>();
    CompletableFuture<Void> copy =
        database.run(
            tx -> {
              String job = tx.get(JOBS, 0).orElse("");
              hasRead.complete(null);
              join(isChanged);
              tx.put(JOBS, 1, job);
            });
    join(hasRead);
    putJobs(database, 0, 1);
    isChanged.complete(null);
    join(copy);
  }

  private static Metrics withoutRows(long commits, long conflicts) {
    OptionalLong unknown = OptionalLong.empty();
    return new Metrics(
        commits,
        conflicts,
        unknown,
        unknown,
        /* isLeader= */ false,
        Optional.empty(),
        Optional.empty());
  }
}
