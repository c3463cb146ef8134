// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// An application's ordinary mistakes harm neither its data nor its nodes, on either engine.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class ProgrammerMistakesTest {
  private static final Table<Integer, String> CARDS =
      Table.of("payment-card", Codec.INTEGER, Codec.UTF_8);
  private static final String NUMBER = "4111111111111111";
  private static final int BLOCKED_CALLS = 300;

  private final Path home;
  private final Nodes nodes;

  ProgrammerMistakesTest(@TempDir Path home) {
    this.home = home;
    this.nodes = new Nodes(home, 2);
  }

  @BeforeEach
  void start() {
    nodes.startAll();
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void a_new_validation_rule_does_not_apply_to_earlier_writes() {
    AtomicInteger minLength = new AtomicInteger();
    IntFunction<CompletableFuture<Void>> addCard =
        length ->
            nodes
                .database(0)
                .async()
                .run(tx -> {
                  checkArgument(length >= minLength.get(), "The number is too short.");
                  tx.put(CARDS, length, "4".repeat(length));
                });
    IntStream.range(0, 20).mapToObj(addCard).forEach(Deadline::join);

    minLength.set(15);
    rebuildStores();

    assertThatThrownBy(() -> join(addCard.apply(3))).hasMessageContaining("too short");
    assertThat(rowsOf(CARDS)).hasSize(20);
  }

  @Test
  void a_changed_codec_fails_only_the_reads_that_it_cannot_decode() {
    Table<Integer, Long> changed = Table.of(CARDS.name(), Codec.INTEGER, Codec.LONG);
    nodes.database(0).run(tx -> tx.put(CARDS, 1, NUMBER));
    nodes.database(1).run(tx -> tx.put(changed, 2, 42L));

    rebuildStores();

    Database database = nodes.database(0);
    assertThatThrownBy(() -> join(database.async().transact(tx -> tx.get(changed, 1))))
        .hasMessageContaining("CODEC_FAILED")
        .hasMessageNotContaining(NUMBER);
    database.run(tx -> tx.put(changed, 1, Long.valueOf(tx.get(CARDS, 1).orElseThrow())));
    assertThat(rowsOf(changed)).extracting(Row::value).containsExactly(Long.valueOf(NUMBER), 42L);
  }

  @Test
  void an_error_thrown_in_racing_calls_reaches_only_the_losers() {
    int callers = 8;
    CountDownLatch haveRead = new CountDownLatch(callers);
    Error taken = new Error("The card exists.");
    IntFunction<CompletableFuture<Void>> claim =
        caller ->
            nodes
                .database(caller % 2)
                .async()
                .run(tx -> {
                  tx.put(CARDS, caller, "claimed");
                  if (tx.get(CARDS, -1).isPresent()) {
                    throw taken;
                  }
                  haveRead.countDown();
                  haveRead.await();
                  Thread.currentThread()
                      .interrupt(); // This must not reach Pawl's files or sockets.
                  tx.put(CARDS, -1, NUMBER);
                });

    List<CompletableFuture<Void>> calls = IntStream.range(0, callers).mapToObj(claim).toList();

    assertThat(
            calls.stream().map(call -> catchThrowable(() -> join(call))).filter(Objects::nonNull))
        .hasSize(callers - 1)
        .allMatch(thrown -> taken.equals(thrown.getCause()));
    assertThat(rowsOf(CARDS)).extracting(Row::value).containsExactly(NUMBER, "claimed");
  }

  @Test
  void an_index_leaves_nothing_readable_in_any_file() throws IOException {
    Table<String, String> index = Table.of("holder-by-number", Codec.UTF_8, Codec.UTF_8);
    CheckedConsumer<Transaction, RuntimeException> add =
        tx -> tx.put(index, NUMBER, "Erin Example");
    nodes.database(0).run(add);
    replaceKey(Purpose.RAFT); // Every member writes a snapshot, and purges its log.
    nodes.database(1).run(add);
    assertThat(rowsOf(index)).hasSize(1);
    nodes.get(0).backUp(home.resolve("backup"));
    nodes.stopAll();

    for (String secret : List.of(index.name(), NUMBER, "Erin Example")) {
      assertThat(TestDirectories.filesContaining(secret, home)).as(secret).isEmpty();
    }
    assertThat(TestDirectories.filesContaining("page:", home).toString())
        .as("the files with the name of a page, which is not secret")
        .contains("store-mvstore", "store-rocksdb");
  }

  @Test
  void deleting_by_scan_leaves_no_concurrent_insert_behind() {
    Table<String, String> merchants = Table.of("merchant", Codec.UTF_8, Codec.UTF_8);
    IntFunction<CompletableFuture<Void>> addCard =
        id ->
            nodes
                .database(id % 2)
                .async()
                .run(tx ->
                    tx.get(merchants, "shop").ifPresent(merchant -> tx.put(CARDS, id, NUMBER)));
    nodes.database(0).run(tx -> tx.put(merchants, "shop", "open"));
    CompletableFuture<Void> scanned = new CompletableFuture<>();
    CompletableFuture<Void> inserted = scanned.thenComposeAsync(done -> addCard.apply(0));

    CompletableFuture<Void> deletion =
        nodes
            .database(1)
            .async()
            .run(tx -> {
              tx.remove(merchants, "shop");
              tx.scan(CARDS, KeyRange.all()).forEach(card -> tx.remove(CARDS, card.key()));
              scanned.complete(null);
              join(inserted);
            });
    join(inserted);
    IntStream.range(1, 100).mapToObj(addCard).toList().forEach(Deadline::join);
    join(deletion);

    assertThat(rowsOf(CARDS)).isEmpty();
  }

  @Test
  void no_ciphertext_reaches_the_application_and_no_table_is_lost_with_a_key() throws IOException {
    // A transaction deals only in the application's types, and even raw bytes are plaintext.
    assertThat(Transaction.class.getMethods())
        .extracting(Method::toGenericString)
        .noneMatch(signature -> signature.contains("io.pawl.domain"));
    nodes.database(0).run(tx -> tx.put(CARDS, 1, NUMBER));
    assertThat(rowsOf(Table.of(CARDS.name(), Codec.BYTES, Codec.BYTES)).get(0).value())
        .asString(UTF_8)
        .isEqualTo(NUMBER);

    // Until the last line, nothing tells the restarted nodes about the table.
    nodes.startAll();

    replaceKey(Purpose.STORAGE);
    nodes.get(1).backUp(home.resolve("backup"));
    nodes.wipe(0);
    nodes.wipe(1);
    nodes.expect(nodes.builderWithoutId(0).restore(home.resolve("backup")));
    nodes.startAll();

    assertThat(rowsOf(CARDS)).containsExactly(new Row<>(1, NUMBER));
  }

  @Test
  void blocked_functions_and_callbacks_hold_up_no_call_and_no_shutdown() {
    Database database = nodes.database(0);
    CompletableFuture<Void> testEnded = new CompletableFuture<>();
    AtomicInteger blocked = new AtomicInteger();
    Runnable block =
        () -> {
          blocked.incrementAndGet();
          testEnded.join();
        };
    try {
      CompletableFuture<Void> callbacksAdded = new CompletableFuture<>();
      for (int i = 0; i < BLOCKED_CALLS; i++) {
        database.withTimeout(TIMEOUT).async().run(tx -> join(callbacksAdded)).thenRun(block);
        database
            .withTimeout(Duration.ofDays(1))
            .async()
            .run(tx -> {
              tx.scan(CARDS, KeyRange.all());
              block.run();
            })
            .whenComplete((done, aborted) -> block.run());
      }
      callbacksAdded.complete(null);
      Deadline.await(() -> blocked.get() == 2 * BLOCKED_CALLS);

      database.run(tx -> tx.put(CARDS, 1, NUMBER));
      database.keys().rotate(Purpose.STORAGE);
      database.compact();
      assertThat(rowsOf(CARDS)).hasSize(1);
      assertThatThrownBy(() ->
              join(
                  database.withTimeout(Duration.ofMillis(100)).async().run(tx -> testEnded.join())))
          .hasMessageContaining("TRANSACTION_TIMED_OUT");

      nodes.stop(0);
      Deadline.await(
          () -> "every caller has learned of the shutdown",
          () -> blocked.get() == 3 * BLOCKED_CALLS);
    } finally {
      testEnded.complete(null);
    }
  }

  /// Its state is in the old generation of the store, which the erasure must delete.
  @Test
  void a_blocked_function_that_has_read_delays_an_erasure_but_no_write() throws IOException {
    Database database = nodes.database(0);
    CompletableFuture<Void> hasRead = new CompletableFuture<>();
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    CompletableFuture<Long> cardsSeen =
        database
            .withTimeout(TIMEOUT)
            .async()
            .read(view -> {
              view.get(CARDS, 1);
              hasRead.complete(null);
              join(mayReturn);
              return view.count(CARDS, KeyRange.all());
            });
    join(hasRead);
    StoreIdentity old =
        StoreIdentity.now(nodes.data(0).resolve(nodes.memberIds(0).get(0) + "/store-mvstore"));

    CompletableFuture<?> rekey = database.async().keys().rekey();
    Deadline.await(() -> !old.isCurrent());
    database.run(tx -> tx.put(CARDS, 1, NUMBER));

    assertThat(rekey).isNotDone();
    mayReturn.complete(null);
    assertThat(join(cardsSeen)).isZero();
    join(rekey);
    assertThat(old.hasBeenReplaced()).isTrue();
  }

  @Test
  void functions_that_never_stop_reading_do_not_starve_the_applier() {
    Database database = nodes.database(0);
    database.run(tx -> tx.put(CARDS, 0, NUMBER));
    AtomicInteger reading = new AtomicInteger();
    for (int i = 0; i < BLOCKED_CALLS; i++) {
      database
          .withTimeout(Duration.ofDays(1))
          .async()
          .run(tx -> {
            reading.incrementAndGet();
            while (tx.get(CARDS, 0).isPresent()) {
              Thread.onSpinWait();
            }
          });
    }
    Deadline.await(() -> reading.get() >= BLOCKED_CALLS);

    IntStream.rangeClosed(1, 10).forEach(id -> database.run(tx -> tx.put(CARDS, id, NUMBER)));

    assertThat(rowsOf(CARDS)).hasSize(11);
  }

  /// These reads take no lock and never wait, so their threads always want a CPU.
  @Test
  void threads_that_never_stop_making_short_reads_do_not_starve_the_applier() {
    Database database = nodes.database(0);
    database.run(tx -> tx.put(CARDS, 0, NUMBER));
    CompletableFuture<Void> allStarted = new CompletableFuture<>();
    Runnable readUntilAllAreWritten =
        () -> {
          allStarted.join();
          while (database.readStale(view -> view.get(CARDS, 10)).isEmpty()) {
            Thread.onSpinWait();
          }
        };
    List<CompletableFuture<Void>> readers =
        Stream.generate(() ->
                CompletableFuture.runAsync(readUntilAllAreWritten, Thread.ofPlatform()::start))
            .limit(BLOCKED_CALLS)
            .toList();
    allStarted.complete(null);

    IntStream.rangeClosed(1, 10).forEach(id -> database.run(tx -> tx.put(CARDS, id, NUMBER)));

    readers.forEach(CompletableFuture::join);
  }

  /// Swaps the nodes' engines, so that both replay their logs into empty stores.
  private void rebuildStores() {
    nodes.startAll(node -> nodes.builder(node).store(node == 0 ? "rocksdb" : "mvstore"));
  }

  private void replaceKey(Purpose purpose) {
    Keys keys = nodes.database(0).keys();
    long old = keys.active(purpose);
    keys.rotate(purpose);
    keys.retire(old);
  }

  /// Reads a table, on which both members must agree.
  private <K, V> List<Row<K, V>> rowsOf(Table<K, V> table) {
    CheckedFunction<Transaction, List<Row<K, V>>, RuntimeException> scan =
        tx -> tx.scan(table, KeyRange.all());
    List<Row<K, V>> rows = nodes.database(0).transact(scan);
    assertThat(nodes.database(1).transact(scan)).usingRecursiveComparison().isEqualTo(rows);
    return rows;
  }
}
