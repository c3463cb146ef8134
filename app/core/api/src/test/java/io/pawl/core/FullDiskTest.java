// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An application gets out of a full disk by doing what `DISK_SPACE_LOW` advises. In a cluster, the
/// small disk is that of the last member to join, which does not lead.
final class FullDiskTest {
  private static final Table<Integer, byte[]> DOCUMENTS =
      Table.of("document", Codec.INTEGER, Codec.BYTES);
  private static final int DOCUMENT_BYTES = 1000;
  private static final int BATCH = 1000;

  /// The error advises small transactions. At the default reserve, this equals 3,200 rows.
  private static final int REMOVAL_BATCH = 100;

  private static final Duration ADVISED_WAIT = Duration.ofSeconds(2);

  private static final int DISK_MEBIBYTES = 96;
  private static final int RESERVE_MEBIBYTES = 16;

  @TempDir Path home;

  /// The number of rows that have been put. Their keys count up from 0.
  private int rows;

  enum Removal {
    OLDEST_QUARTER,
    /// Changes most pages and empties none, so it takes the most space and frees the least.
    RANDOM_QUARTER,
    RANDOM_ALL;

    List<Integer> keys(int rows) {
      List<Integer> keys = new ArrayList<>(IntStream.range(0, rows).boxed().toList());
      if (this != OLDEST_QUARTER) {
        Collections.shuffle(keys, new Random(1));
      }
      return this == RANDOM_ALL ? keys : keys.subList(0, rows / 4);
    }
  }

  @Tag("faults")
  @ParameterizedTest
  @CsvSource({"mvstore, 1, RANDOM_QUARTER", "rocksdb, 1, RANDOM_QUARTER"})
  void removing_rows_and_compacting_makes_room(String engine, int members, Removal removal)
      throws IOException {
    int last = members - 1;
    try (SmallDisk _ = SmallDisk.mount(home.resolve("n" + last), DISK_MEBIBYTES);
        Nodes nodes = new Nodes(home, members)) {
      start(nodes, engine);
      Database database = nodes.database(0);
      // The first compaction frees the log, which leaves little for the later ones but the rows.
      putUntilRefused(database);
      compact(nodes);
      putUntilRefused(database);
      Deadline.await(
          () -> nodes.get(last).health().warnings().toString().contains("DISK_SPACE_LOW"));
      assertThat((long) rows * DOCUMENT_BYTES).isGreaterThan(RESERVE_MEBIBYTES << 20);

      List<Integer> keys = removal.keys(rows);
      for (List<Integer> batch : Lists.partition(keys, REMOVAL_BATCH)) {
        if (refusalOf(remove(database, batch)).isPresent()) {
          compact(nodes);
          Deadline.await(() -> refusalOf(remove(database, batch)).isEmpty());
        }
      }
      compact(nodes);

      Deadline.await(() -> refusalOf(putBatch(database)).isEmpty());
      assertThat(nodes.database(last).tables())
          .containsEntry(DOCUMENTS.name(), (long) rows - keys.size());
    }
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("allCases")
  void the_same_holds_in_every_case(String engine, int members, Removal removal)
      throws IOException {
    removing_rows_and_compacting_makes_room(engine, members, removal);
  }

  static Stream<Object[]> allCases() {
    return Lists.<Object>cartesianProduct(
            List.of("rocksdb", "mvstore"), List.of(1, 2), List.of(Removal.values()))
        .stream()
        .map(List::toArray);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void a_compaction_returns_the_space_of_removed_rows(String engine) throws IOException {
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n0"), 1024);
        Nodes nodes = new Nodes(home, 1)) {
      start(nodes, engine);
      Database database = nodes.database(0);
      putAndCompact(database, 12);

      removeAllAndCompact(database);

      // The log and RocksDB preallocate about 5 MiB.
      assertThat(disk.usedBytes()).isLessThan(8 << 20);
    }
  }

  /// The disk is large enough for writes, but never for an erasure.
  @Tag("long")
  @Test
  void a_compaction_returns_the_space_while_an_erasure_is_paused() throws IOException {
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n0"), 190);
        Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).store("mvstore").diskReserve(128 << 20));
      Database database = nodes.database(0);
      putAndCompact(database, 12);
      database.keys().rotate(DataKey.Purpose.STORAGE);

      removeAllAndCompact(database);

      assertThat(disk.usedBytes()).isLessThan(8 << 20);
    }
  }

  /// Their log counts as if the data grew, until a snapshot shows that it has not.
  @Tag("long")
  @Test
  void overwrites_need_no_compaction_by_the_application() throws IOException {
    try (SmallDisk _ = SmallDisk.mount(home.resolve("n0"), DISK_MEBIBYTES);
        Nodes nodes = new Nodes(home, 1)) {
      start(nodes, "rocksdb");
      Database database = nodes.database(0);
      putAndCompact(database, 12);

      for (int megabytes = 0; megabytes < 32; megabytes++) {
        rows = 0;
        Deadline.await(() -> refusalOf(putBatch(database)).isEmpty());
      }
    }
  }

  /// Another program leaves too little for a snapshot, so no compaction can help.
  @Tag("long")
  @Test
  void adding_the_space_that_the_error_names_makes_room() throws IOException {
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n0"), DISK_MEBIBYTES);
        Nodes nodes = new Nodes(home, 1)) {
      start(nodes, "mvstore");
      Database database = nodes.database(0);
      putAndCompact(database, 12);
      disk.fillLeaving(8);
      Deadline.await(() -> nodes.get(0).health().writesRefused().isPresent());
      String refusal = refusalOf(putBatch(database)).orElseThrow();

      disk.grow(
          Pattern.compile("needs (\\d+) MiB more")
              .matcher(refusal)
              .results()
              .mapToLong(match -> Long.parseLong(match.group(1)))
              .sum());

      Deadline.await(() -> refusalOf(putBatch(database)).isEmpty());
    }
  }

  private static void start(Nodes nodes, String engine) {
    nodes.startAll(node -> nodes.builder(node).store(engine).diskReserve(RESERVE_MEBIBYTES << 20));
  }

  /// The first attempt can coincide with RocksDB's own compaction, which borrows the same room.
  private static void compact(Nodes nodes) {
    if (refusalOf(nodes.database(0).async().compact()).isPresent()) {
      Uninterruptibles.sleepUninterruptibly(ADVISED_WAIT);
      nodes.database(0).compact();
    }
  }

  private void removeAllAndCompact(Database database) {
    Lists.partition(Removal.RANDOM_ALL.keys(rows), BATCH)
        .forEach(batch -> join(remove(database, batch)));
    database.compact();
  }

  private void putAndCompact(Database database, int megabytes) {
    while (rows * DOCUMENT_BYTES < megabytes * 1_000_000) {
      join(putBatch(database));
    }
    database.compact();
  }

  private void putUntilRefused(Database database) {
    Deadline.await(() -> refusalOf(putBatch(database)).isEmpty());
    Deadline.await(() -> refusalOf(putBatch(database)).isPresent());
  }

  private CompletableFuture<?> putBatch(Database database) {
    List<Integer> keys = IntStream.range(rows, rows + BATCH).boxed().toList();
    return database
        .async()
        .run(tx -> keys.forEach(key -> tx.put(DOCUMENTS, key, new byte[DOCUMENT_BYTES])))
        .thenRun(() -> rows += BATCH);
  }

  private static CompletableFuture<?> remove(Database database, List<Integer> keys) {
    return database.async().run(tx -> keys.forEach(key -> tx.remove(DOCUMENTS, key)));
  }

  /// Waits for a call, which may fail only for lack of space.
  private static Optional<String> refusalOf(CompletableFuture<?> call) {
    Optional<String> refusal =
        join(call.handle((done, failure) -> Optional.ofNullable(failure).map(Throwable::toString)));
    refusal.ifPresent(message -> assertThat(message).contains("DISK_SPACE_LOW"));
    return refusal;
  }
}
