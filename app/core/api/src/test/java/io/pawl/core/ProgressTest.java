// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.Ledger.ENTRIES;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads, watches and blocking calls on real threads, and on a member with each engine.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProgressTest {
  private static final int ACCOUNTS = 50;

  private final Nodes nodes;

  ProgressTest(@TempDir Path home) {
    nodes = new Nodes(home, 2);
  }

  @BeforeAll
  void start() {
    nodes.startAll();
  }

  @AfterAll
  void stop() {
    nodes.close();
  }

  /// The transfers remove empty accounts, so rows come and go while the scans pass them.
  @Test
  void every_read_and_every_result_of_a_watch_is_one_state() {
    Table<Integer, Long> balances = Table.of("balance", Codec.INTEGER, Codec.LONG);
    nodes
        .database(0)
        .run(tx -> IntStream.range(0, ACCOUNTS).forEach(id -> tx.put(balances, id, 1L)));
    CheckedFunction<View, List<Long>, RuntimeException> totals =
        view ->
            List.of(
                total(view, balances, KeyRange.all()),
                total(view, balances, KeyRange.<Integer>all().descending()));
    Set<List<Long>> seen = ConcurrentHashMap.newKeySet();

    try (Watch watch = nodes.database(1).watch(totals, seen::add)) {
      CompletableFuture<?> transfers =
          CompletableFuture.allOf(
              IntStream.range(0, 200)
                  .mapToObj(n ->
                      nodes
                          .database(n % 2)
                          .withTimeout(Deadline.TIMEOUT)
                          .async()
                          .run(tx -> moveAll(tx, balances, n % ACCOUNTS, n * 7 % ACCOUNTS)))
                  .toArray(CompletableFuture<?>[]::new));
      for (int n = 0; !transfers.isDone(); n++) {
        seen.add(nodes.database(n % 2).read(totals));
      }
      join(transfers);
      assertThat(watch.failure()).isEmpty();
    }

    assertThat(seen).containsExactly(List.of((long) ACCOUNTS, (long) ACCOUNTS));
  }

  private static long total(View view, Table<Integer, Long> table, KeyRange<Integer> range) {
    Page<Integer, Long> page = view.scan(table, range, 7);
    return page.rows().stream().mapToLong(Row::value).sum()
        + page.next().map(rest -> total(view, table, rest)).orElse(0L);
  }

  private static void moveAll(Transaction tx, Table<Integer, Long> table, int from, int to) {
    tx.get(table, from)
        .ifPresent(amount -> {
          tx.remove(table, from);
          tx.put(table, to, tx.get(table, to).orElse(0L) + amount);
        });
  }

  @Test
  void blocked_listeners_hold_up_neither_calls_nor_other_watches() {
    Database database = nodes.database(1);
    CheckedFunction<View, Optional<String>, RuntimeException> setting =
        view -> view.get(ENTRIES, "setting");
    CompletableFuture<Void> testEnded = new CompletableFuture<>();
    AtomicInteger blocked = new AtomicInteger();
    AtomicReference<Optional<String>> latest = new AtomicReference<>(Optional.empty());
    Watch.Listener<Object> blocking =
        result -> {
          blocked.incrementAndGet();
          testEnded.join();
        };
    List<Watch> watches =
        Stream.generate(() -> database.watch(setting, blocking)).limit(100).toList();

    try (Watch other = database.watch(setting, latest::set)) {
      Deadline.await(() -> blocked.get() == watches.size());
      join(Ledger.put(nodes.database(0), "setting", "new"));
      Deadline.await(() -> Optional.of("new").equals(latest.get()));
      assertThat(database.read(setting)).contains("new");
      assertThat(other.failure()).isEmpty();
    } finally {
      watches.forEach(Watch::close);
      testEnded.complete(null);
    }
  }

  @Test
  void a_blocking_call_throws_its_functions_exception_with_the_callers_stack() {
    Database database = nodes.database(1);

    IOException thrown =
        catchThrowableOfType(
            IOException.class,
            () ->
                database.run(tx -> {
                  tx.put(ENTRIES, "declined", "");
                  throw new IOException();
                }));

    assertThat(thrown.getStackTrace()).anyMatch(ProgressTest::isInTestMethod);
    assertThat(
            database.<Optional<String>, RuntimeException>read(
                view -> view.get(ENTRIES, "declined")))
        .isEmpty();
  }

  @Test
  void a_blocking_call_that_times_out_throws_a_fault_with_the_callers_stack() {
    Database database = nodes.database(1).withTimeout(Duration.ZERO);

    Fault fault = catchThrowableOfType(Fault.class, () -> database.run(tx -> {}));

    assertThat(fault).hasMessageStartingWith("TRANSACTION_TIMED_OUT");
    assertThat(fault.getStackTrace()).anyMatch(ProgressTest::isInTestMethod);
  }

  private static boolean isInTestMethod(StackTraceElement frame) {
    return frame.getMethodName().startsWith("a_blocking_call");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void a_blocking_call_runs_on_its_callers_thread(int node) {
    Thread used =
        nodes
            .database(node)
            .transact(tx -> {
              tx.put(ENTRIES, "rows", tx.scan(ENTRIES, KeyRange.all()).size() + " rows");
              return Thread.currentThread();
            });

    assertThat(used).isSameAs(Thread.currentThread());
  }
}
