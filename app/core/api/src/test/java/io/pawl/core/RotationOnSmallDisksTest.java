// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// On a disk of any size, a rotation or a rekey either completes, or pauses until the disk has
/// grown as its warnings advise. Meanwhile, every write succeeds. In a cluster, the small disk is
/// that of the last member to join.
///
/// A rotation is complete once that member has rewritten its store in the background.
final class RotationOnSmallDisksTest {
  private static final Table<Integer, byte[]> DOCUMENTS =
      Table.of("document", Codec.INTEGER, Codec.BYTES);
  private static final int DOCUMENT_BYTES = 4 << 10;
  private static final int DOCUMENTS_PER_TRANSACTION = 128;
  private static final int TRANSACTIONS = 32;
  private static final long RESERVE = 1 << 20;
  private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);

  @TempDir Path home;

  enum Operation {
    ROTATION,
    REKEY
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("allCases")
  void the_application_never_suffers(
      String engine, int members, int percentUsed, Operation operation) throws IOException {
    int last = members - 1;
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n" + last), 1024);
        Nodes nodes = new Nodes(home, members)) {
      nodes.startAll(node -> nodes.builder(node).store(engine).diskReserve(RESERVE));
      Database database = nodes.database(0);
      load(database);
      disk.resizeToPercentUsed(percentUsed);
      StoreIdentity original = StoreIdentity.now(storeOf(nodes, last, engine));

      CompletableFuture<?> call =
          switch (operation) {
            case ROTATION -> database.async().keys().rotate(DataKey.Purpose.STORAGE);
            case REKEY ->
                database
                    .async()
                    .keys()
                    .rekey()
                    .thenCompose(first -> database.async().keys().rekey());
          };
      List<BooleanSupplier> stages = List.of(call::isDone, original::hasBeenReplaced);
      for (BooleanSupplier isDone : stages) {
        // The advice is a minimum, and the writes use up some of the new space.
        while (!isDone.getAsBoolean()) {
          Optional<Long> advice = advisedMebibytes(nodes, last);
          advice.ifPresent(disk::grow);
          writeUntil(
              database,
              () -> isDone.getAsBoolean() || !advisedMebibytes(nodes, last).equals(advice));
        }
      }

      join(call);
      assertThat(nodes.database(last).tables())
          .containsEntry(DOCUMENTS.name(), (long) TRANSACTIONS * DOCUMENTS_PER_TRANSACTION);
    }
  }

  /// The log leaves room for a snapshot, but not for a copy of the store as well.
  @Tag("faults")
  @Test
  void a_member_makes_room_by_compacting_its_log() throws IOException {
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n0"), 100);
        Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).diskReserve(RESERVE));
      Database database = nodes.database(0);
      int logMebibytes = 8;
      for (int i = 0; i < logMebibytes; i++) {
        database.run(tx -> tx.put(DOCUMENTS, 0, new byte[1 << 20]));
      }
      disk.fillLeaving(3 * logMebibytes);
      StoreIdentity original = StoreIdentity.now(storeOf(nodes, 0, "mvstore"));

      database.keys().rotate(DataKey.Purpose.STORAGE);

      writeUntil(database, original::hasBeenReplaced);
    }
  }

  /// A member rejects a snapshot under a retired key. If the key were retired here, the node could
  /// start again only after writing a snapshot that does not fit.
  @Tag("long")
  @Test
  void a_storage_key_stays_while_there_is_no_room_to_replace_its_snapshot() throws IOException {
    try (SmallDisk disk = SmallDisk.mount(home.resolve("n0"), 200);
        Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).diskReserve(RESERVE));
      load(nodes.database(0));
      Keys keys = nodes.database(0).keys();
      long old = keys.active(DataKey.Purpose.STORAGE);
      disk.fillLeaving(8);
      keys.rotate(DataKey.Purpose.STORAGE);

      Throwable failure = catchThrowable(() -> keys.retire(old));
      nodes.stop(0);
      nodes.startAll(node -> nodes.builder(node).diskReserve(RESERVE));

      assertThat(failure).hasMessageContaining("DISK_SPACE_LOW");
      assertThat(nodes.database(0).keys().list()).extracting(DataKey::id).contains(old);
    }
  }

  static Stream<Object[]> allCases() {
    return Lists.<Object>cartesianProduct(
            List.of("rocksdb", "mvstore"),
            List.of(1, 3),
            List.of(30, 45, 60, 90),
            List.of(Operation.values()))
        .stream()
        .map(List::toArray);
  }

  private static Path storeOf(Nodes nodes, int node, String engine) throws IOException {
    return requireNonNull(Nodes.logIn(nodes.data(node)).getParent())
        .resolveSibling("store-" + engine);
  }

  private static void load(Database database) {
    for (int i = 0; i < TRANSACTIONS; i++) {
      int first = i * DOCUMENTS_PER_TRANSACTION;
      database.run(tx ->
          IntStream.range(first, first + DOCUMENTS_PER_TRANSACTION)
              .forEach(id -> tx.put(DOCUMENTS, id, new byte[DOCUMENT_BYTES])));
    }
    database.compact();
  }

  /// Writes slowly enough that these writes alone do not fill the disk.
  private static void writeUntil(Database database, BooleanSupplier condition) {
    Deadline.await(() -> {
      Uninterruptibles.sleepUninterruptibly(WRITE_INTERVAL);
      boolean holds = condition.getAsBoolean();
      join(Ledger.put(database, "key", "value"));
      return holds;
    });
  }

  /// Present while a node warns that the work is paused.
  private static Optional<Long> advisedMebibytes(Nodes nodes, int node) {
    return Pattern.compile("paused, because n" + node + " needs at least (\\d+) MiB")
        .matcher(nodes.get(node).health().warnings().toString())
        .results()
        .map(match -> Long.valueOf(match.group(1)))
        .findFirst();
  }
}
