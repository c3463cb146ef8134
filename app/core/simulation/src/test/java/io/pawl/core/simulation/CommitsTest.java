// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.core.CheckedConsumer;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What the timeline says about rows: who wrote them, who lost a conflict on them, and what became
/// of a commit in doubt.
final class CommitsTest {
  private static final Table<String, Long> BALANCES = Table.of("balance", Codec.UTF_8, Codec.LONG);

  record Seat(int row, String letter) {}

  record Unprintable(long value) {
    @Override
    public String toString() {
      throw new IllegalStateException("A bug.");
    }
  }

  @Test
  void a_conflict_names_the_row_that_changed_and_its_writer() {
    List<String> timeline =
        timelineOf(cluster -> {
          Database db = cluster.database();
          db.run(tx -> tx.put(BALANCES, "adam", 7L));
          for (String name : List.of("a", "b")) {
            cluster.startAsync(name, _ -> db.async().run(CommitsTest::readAdamAndPayAlice));
          }
        });

    assertThat(String.join("\n", timeline))
        .containsPattern(
            """
            (?s)(#. .): a transaction commits balance\\[alice] = 1
            .* again, after a conflict on balance\\[alice] with \\1
            .* commits balance\\[alice] = 2
            """);
  }

  private static void payAlice(Transaction tx) {
    tx.put(BALANCES, "alice", tx.get(BALANCES, "alice").orElse(0L) + 1);
  }

  private static void readAdamAndPayAlice(Transaction tx) {
    assertThat(tx.get(BALANCES, "adam")).isPresent();
    payAlice(tx);
  }

  /// So many callers on one node also give up runs before any commit has taken effect.
  @Test
  void every_conflict_names_a_row_even_in_a_crowd_or_after_a_scan() {
    CheckedConsumer<Transaction, ?> increment = CommitsTest::payAlice;
    CheckedConsumer<Transaction, ?> insert =
        tx -> tx.put(BALANCES, "user " + tx.count(BALANCES, KeyRange.all()), 0L);

    for (CheckedConsumer<Transaction, ?> function : List.of(increment, insert)) {
      assertThat(
              timelineOf(cluster ->
                  IntStream.range(0, 6).forEach(_ -> cluster.start(db -> db.run(function)))))
          .filteredOn(it -> it.contains("conflict"))
          .hasSizeGreaterThan(4)
          .allMatch(it -> it.matches(".* on balance\\[(alice|user \\d)] with #\\d call"));
    }
  }

  @Test
  void rows_appear_as_their_codecs_decode_them_escaped_and_bounded() {
    Table<Seat, Unprintable> seats =
        Table.of(
            "seat",
            Codec.recordKey(Seat.class),
            Codec.LONG.map(Unprintable::value, Unprintable::new));

    List<String> timeline =
        timelineOf(cluster -> {
          Database db = cluster.database();
          db.run(tx -> tx.put(seats, new Seat(12, "C"), new Unprintable(1)));
          db.run(tx -> tx.put(BALANCES, "a\n\u202e" + "b".repeat(400), 1L));
          db.run(tx -> IntStream.range(0, 10).forEach(n -> tx.put(BALANCES, "k" + n, 0L)));
          db.run(tx -> tx.remove(BALANCES, "k1"));
          db.run(tx -> tx.remove(BALANCES, "missing"));
        });

    assertThat(timeline)
        .filteredOn(it -> it.contains("commits") || it.contains("writes"))
        .map(it -> it.replaceFirst(".* a transaction ", ""))
        .containsExactly(
            "commits seat[Seat[row=12, letter=C]] = (cannot be shown)",
            "commits balance[a\\n\\u202e" + "b".repeat(31) + "...] = 1",
            "commits balance[k0] = 0, balance[k1] = 0, balance[k2] = 0 and 7 more",
            "commits the removal of balance[k1]",
            "succeeds, and writes nothing");
  }

  /// The calls time out at every stage of a commit. They start in pairs, whose commits conflict.
  @Test
  void what_it_says_about_a_commit_in_doubt_agrees_with_the_stored_rows() {
    Set<Long> stored = new HashSet<>();
    List<String> timeline =
        timelineOf(cluster -> {
          for (long id = 1; id <= 40; id++) {
            long own = id;
            Duration timeout = Duration.ofMillis(id / 2 + 1);
            cluster.start(db -> db.withTimeout(timeout).run(tx -> insertAndPayAlice(tx, own)));
            cluster.await(cluster.after(Duration.ofMillis(id % 2 == 0 ? 100 : 0)));
          }
          cluster.await(cluster.after(Duration.ofSeconds(1)));
          cluster
              .database()
              .read(view -> view.scan(BALANCES, KeyRange.prefix("id ")))
              .forEach(row -> stored.add(row.value()));
        });

    List<String> doubts =
        timeline.stream()
            .filter(it -> it.contains("transaction fails with OUTCOME_UNKNOWN"))
            .toList();
    assertThat(doubts)
        .anyMatch(it -> it.endsWith(", although it took effect"))
        .anyMatch(it -> it.endsWith(", and takes effect later"))
        .anyMatch(it -> it.contains(", and has not committed balance[alice] = "))
        .allMatch(it -> it.contains("effect") == stored.contains(numberOfAction(it)));
  }

  private static void insertAndPayAlice(Transaction tx, long id) {
    tx.put(BALANCES, "id " + id, id);
    payAlice(tx);
  }

  private static long numberOfAction(String line) {
    return Long.parseLong(line.replaceFirst(".*#(\\d+) .*", "$1"));
  }

  @Test
  void a_failure_folds_the_calls_that_no_action_caused() {
    Simulation simulation =
        Simulation.of(1)
            .setUp(db ->
                IntStream.range(0, 5).forEach(n -> db.run(tx -> tx.put(BALANCES, "k" + n, 0L))));
    Consumer<SimulatedCluster> readAndFail =
        cluster -> {
          IntStream.range(0, 5).forEach(n -> cluster.database().read(_ -> n));
          fail("A bug.");
        };

    assertThatThrownBy(() -> Scenarios.drive(simulation, readAndFail))
        .hasMessageContainingAll(
            "the setup: 4 calls are folded", "commits balance[k4]", "the test: a read returns 0")
        .hasMessageNotContaining("balance[k3]");
    assertThatThrownBy(() -> Scenarios.drive(simulation.showingInternals(), readAndFail))
        .hasMessageContaining("commits balance[k3]");
  }

  private static List<String> timelineOf(Consumer<SimulatedCluster> test) {
    List<String> timeline = new ArrayList<>();
    Scenarios.drive(
        Simulation.of(1).onceSettled(cluster -> timeline.addAll(cluster.timeline())), test);
    return timeline;
  }
}
