// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.CheckedConsumer;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Callers that compete for the same rows, on members that are chosen at random.
final class FairnessTest {
  private static final Table<String, Long> COUNTS = Table.of("count", Codec.UTF_8, Codec.LONG);
  private static final int CALLERS = 12;
  private static final Duration LOAD = Duration.ofSeconds(5);

  @Test
  void every_caller_of_a_hot_row_gets_its_share() {
    simulate(cluster -> {
      List<Long> commits = compete(cluster, LOAD, FairnessTest::increment);

      assertFair(commits);
      assertThat(
              cluster
                  .database()
                  .<Optional<Long>, RuntimeException>read(view -> view.get(COUNTS, "hot")))
          .contains(commits.stream().mapToLong(it -> it).sum());
    });
  }

  /// The crowded node has several callers for each of its claims, unlike the other nodes.
  @Test
  @Tag("faults")
  void callers_that_crowd_on_one_node_get_half_of_an_equal_share() {
    simulate(cluster -> {
      Database crowded = cluster.database();
      CompletableFuture<Void> end = cluster.after(LOAD);
      List<CompletableFuture<Long>> callers =
          Stream.concat(
                  Collections.nCopies(48, crowded).stream(),
                  Stream.generate(cluster::database).limit(CALLERS))
              .map(database -> repeat(database, FairnessTest::increment, end))
              .toList();

      LongSummaryStatistics commits =
          callers.stream().mapToLong(cluster::await).summaryStatistics();
      assertThat((double) commits.getMin()).isGreaterThan(commits.getAverage() / 2);
    });
  }

  /// Each run uses another row than the one that its claim names.
  @Test
  void every_consumer_of_a_queue_gets_its_share() {
    Table<Integer, String> queue = Table.of("queue", Codec.INTEGER, Codec.UTF_8);
    simulate(cluster -> {
      cluster.database().run(tx -> IntStream.range(0, 1000).forEach(id -> tx.put(queue, id, "")));

      assertFair(
          compete(
              cluster,
              LOAD,
              tx -> tx.remove(queue, tx.scan(queue, KeyRange.all(), 1).rows().get(0).key())));
    });
  }

  static void increment(Transaction tx) {
    tx.put(COUNTS, "hot", tx.get(COUNTS, "hot").orElse(0L) + 1);
  }

  private static void assertFair(List<Long> commits) {
    assertThat(Collections.min(commits))
        .as("%s", commits)
        .isGreaterThanOrEqualTo(Collections.max(commits) * 2 / 3)
        .isPositive();
  }

  /// Returns the number of commits of each caller.
  static List<Long> compete(
      SimulatedCluster cluster, Duration load, CheckedConsumer<Transaction, ?> action) {
    CompletableFuture<Void> end = cluster.after(load);
    List<CompletableFuture<Long>> callers =
        Stream.generate(() -> repeat(cluster.database(), action, end)).limit(CALLERS).toList();
    return callers.stream().map(cluster::await).toList();
  }

  private static CompletableFuture<Long> repeat(
      Database database, CheckedConsumer<Transaction, ?> action, CompletableFuture<?> end) {
    return end.isDone()
        ? completedFuture(0L)
        : database
            .async()
            .run(action)
            .thenCompose(done -> repeat(database, action, end))
            .thenApply(later -> later + 1);
  }

  static void simulate(Consumer<SimulatedCluster> test) {
    Simulation.of(3)
        .drive(
            new Scenario<>(0, List.of(new Scenario.Step<>(List.of(), "the test"))),
            (cluster, action) -> test.accept(cluster));
  }
}
