// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.domain.fault.CoreError.INTERRUPTED;
import static io.pawl.domain.fault.CoreError.OUTCOME_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An application starts a virtual thread for each request, far beyond the limit of calls.
@Tag("long")
@Tag("exclusive")
final class VirtualThreadsTest {
  private static final Table<Integer, Long> COUNTS = Table.of("count", Codec.INTEGER, Codec.LONG);
  private static final int CALLERS = 5 * Calls.MAX_CALLS;

  @TempDir Path home;

  private final Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void each_caller_commits_to_a_row_of_its_own(int members) {
    try (Nodes nodes = new Nodes(home, members)) {
      nodes.startAll();
      Database database = nodes.database(members - 1);

      joinAll(startTogether(CALLERS, row -> increment(database, row)));

      assertThat(countsIn(database)).hasSize(CALLERS);
      assertThat(Set.copyOf(countsIn(database).values())).containsExactly(1L);
    }
  }

  /// Each caller increments its row until it is interrupted, wherever its call is by then.
  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void an_interrupt_ends_every_call_with_an_outcome_that_matches_the_rows(String engine) {
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).store(engine));
      Database database = nodes.database(0).withTimeout(Deadline.TIMEOUT);
      Map<Integer, Ending> endings = new ConcurrentHashMap<>();
      List<Thread> callers =
          startTogether(CALLERS, row -> endings.put(row, incrementUntilFailure(database, row)));
      Deadline.await(() -> nodes.get(0).metrics().commits() > CALLERS);

      Stopwatch sinceInterrupt = Stopwatch.createStarted();
      callers.forEach(Thread::interrupt);
      joinAll(callers);

      assertThat(sinceInterrupt.elapsed()).isLessThan(Duration.ofSeconds(5));
      assertThat(endings).hasSize(CALLERS);
      assertThat(endings.values().stream().map(Ending::error).distinct())
          .containsExactlyInAnyOrder(INTERRUPTED, OUTCOME_UNKNOWN);
      increment(database, -1); // This follows every commit that was still under way.
      Map<Integer, Long> counts = countsIn(database);
      endings.forEach((row, ending) -> ending.assertMatches(counts.getOrDefault(row, 0L)));
      assertThat(nodes.get(0).health().problems()).isEmpty();
    }
  }

  /// How a caller's last call has failed, after this many that were acknowledged.
  private record Ending(long commits, Sentinel error, boolean hasKeptFlag) {
    void assertMatches(long count) {
      assertThat(hasKeptFlag).isTrue();
      assertThat(count).isBetween(commits, error == OUTCOME_UNKNOWN ? commits + 1 : commits);
    }
  }

  private static Ending incrementUntilFailure(Database database, int row) {
    for (long commits = 0; ; commits++) {
      try {
        increment(database, row);
      } catch (Fault fault) {
        return new Ending(commits, fault.sentinel(), Thread.currentThread().isInterrupted());
      }
    }
  }

  /// Each carrier runs a function that has read a row, and then computes without end.
  @Test
  void calls_from_a_platform_thread_succeed_while_all_carriers_are_busy() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll();
      Database database = nodes.database(1);
      int carriers = Runtime.getRuntime().availableProcessors();
      Set<Integer> busy = ConcurrentHashMap.newKeySet();
      AtomicBoolean mayEnd = new AtomicBoolean();
      List<Thread> spinners =
          startTogether(
              carriers,
              row ->
                  database
                      .withTimeout(Deadline.TIMEOUT)
                      .run(tx -> {
                        tx.put(COUNTS, row, tx.get(COUNTS, row).orElse(0L) + 1);
                        busy.add(row);
                        while (!mayEnd.get()) {
                          Thread.onSpinWait();
                        }
                      }));

      try {
        Deadline.await(() -> busy.size() == carriers);
        increment(database, 0);
        Deadline.join(database.async().run(tx -> tx.put(COUNTS, -1, 1L)));
        database.keys().rotate(DataKey.Purpose.RAFT);
        assertThat(database.members()).hasSize(2);
        assertThat(countsIn(database)).containsOnlyKeys(-1, 0);
      } finally {
        mayEnd.set(true);
      }

      joinAll(spinners);
      assertThat(countsIn(database)).containsEntry(0, 2L);
    }
  }

  private List<Thread> startTogether(int count, IntConsumer task) {
    CountDownLatch start = new CountDownLatch(1);
    Thread.Builder builder =
        Thread.ofVirtual().uncaughtExceptionHandler((_, thrown) -> uncaught.add(thrown));
    List<Thread> threads =
        IntStream.range(0, count)
            .mapToObj(number ->
                builder.start(() -> {
                  Uninterruptibles.awaitUninterruptibly(start);
                  task.accept(number);
                }))
            .toList();
    start.countDown();
    return threads;
  }

  private void joinAll(List<Thread> threads) {
    threads.forEach(Uninterruptibles::joinUninterruptibly);
    assertThat(uncaught.peek()).isNull();
  }

  private static void increment(Database database, int row) {
    database.run(tx -> tx.put(COUNTS, row, tx.get(COUNTS, row).orElse(0L) + 1));
  }

  private static Map<Integer, Long> countsIn(Database database) {
    return database.read(view ->
        view.stream(COUNTS, KeyRange.all()).collect(Collectors.toMap(Row::key, Row::value)));
  }
}
