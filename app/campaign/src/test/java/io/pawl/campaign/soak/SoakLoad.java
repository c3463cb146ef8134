// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.soak;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.View;
import io.pawl.core.Watch;
import io.pawl.ports.testkit.Deadline;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/// The transactions of the soak test, which run in rounds.
///
/// In each round, every member overwrites its own values while it watches them, passes messages
/// through a queue, and competes with the other members for a counter. A round leaves the amount of
/// data unchanged, so any lasting growth is a leak. The contents of the database depend only on the
/// number of rounds, so they can be checked without a record of the writes.
final class SoakLoad {
  private static final int VALUES_PER_MEMBER = 10;
  private static final int VALUE_BYTES = 1024;
  private static final int ARCHIVED_ROWS_PER_COMMIT = 100;

  /// Reads are cheap, so a small leak in each one shows much sooner than one in each write.
  private static final int READS_PER_VALUE = 20;

  private static final Table<String, String> VALUES = Table.of("value", Codec.UTF_8, Codec.UTF_8);
  private static final Table<UUID, byte[]> QUEUE = Table.of("queue", Codec.UUID, Codec.BYTES);
  private static final Table<String, Long> COUNTERS = Table.of("counter", Codec.UTF_8, Codec.LONG);
  private static final Table<Integer, String> ARCHIVE =
      Table.of("archive", Codec.INTEGER, Codec.UTF_8);
  private static final String COUNTER = "commits";
  private static final int INCREMENTS_PER_VALUE = 2;

  private final Database database;
  private final Database blocking;

  /// One member's part in a round. The first round has the number 1.
  record Round(int number, String member, int messageBytes) {}

  /// The work that has been acknowledged so far.
  record Progress(int archivedRows, int rounds, List<String> members) {}

  SoakLoad(Database database) {
    this.database = database;
    this.blocking = database.withTimeout(TIMEOUT);
  }

  /// Adds rows that no round changes. Each rotation of the storage key rewrites them.
  void fillArchive(int rows) {
    List<Integer> ids = IntStream.range(0, rows).boxed().toList();
    for (List<Integer> batch : Lists.partition(ids, ARCHIVED_ROWS_PER_COMMIT)) {
      blocking.run(tx -> batch.forEach(id -> tx.put(ARCHIVE, id, content("archive", id))));
    }
  }

  void run(Round round) {
    for (int slot = 0; slot < VALUES_PER_MEMBER; slot++) {
      String key = key(round.member(), slot);
      overwrite(key, content(key, round.number()));
      passMessage(round.messageBytes());
    }
  }

  /// Opens a new watch each time, so that a closed watch which is not released shows as a leak.
  private void overwrite(String key, String content) {
    AtomicReference<Optional<String>> watched = new AtomicReference<>(Optional.empty());
    try (Watch watch = database.watch(view -> view.get(VALUES, key), watched::set)) {
      blocking.run(tx -> tx.put(VALUES, key, content));
      for (int i = 0; i < READS_PER_VALUE; i++) {
        Optional<String> found = blocking.read(view -> view.get(VALUES, key));
        assertThat(found).as("The value of %s after its write", key).contains(content);
      }
      Deadline.await(
          () -> "the watch of %s has seen the write. Failure: %s".formatted(key, watch.failure()),
          () -> Optional.of(content).equals(watched.get()));
    }
  }

  /// Adds a row under a key that is never used again, and removes it. Both commits are counted.
  private void passMessage(int length) {
    UUID id = UUID.randomUUID();
    blocking.run(tx -> {
      tx.put(QUEUE, id, new byte[length]);
      increment(tx);
    });
    blocking.run(tx -> {
      tx.remove(QUEUE, id);
      increment(tx);
    });
  }

  private static void increment(Transaction tx) {
    tx.put(COUNTERS, COUNTER, counter(tx) + 1);
  }

  private static long counter(View view) {
    return view.get(COUNTERS, COUNTER).orElse(0L);
  }

  /// Asserts that the database holds exactly what the rounds have written. None may be running.
  void assertContents(Progress progress) {
    for (String member : progress.members()) {
      for (int slot = 0; slot < VALUES_PER_MEMBER; slot++) {
        String key = key(member, slot);
        Optional<String> found = blocking.read(view -> view.get(VALUES, key));
        assertThat(found).as("The value of %s", key).contains(content(key, progress.rounds()));
      }
    }
    long intact =
        blocking.read(view ->
            view.scan(ARCHIVE, KeyRange.all()).stream()
                .filter(row -> row.value().equals(content("archive", row.key())))
                .count());
    assertThat(intact).as("The intact rows in the archive").isEqualTo(progress.archivedRows());
    long values = (long) progress.members().size() * VALUES_PER_MEMBER;
    long counter = blocking.read(SoakLoad::counter);
    long messages = blocking.read(view -> view.count(QUEUE, KeyRange.all()));
    assertThat(counter)
        .as("The counter")
        .isEqualTo(progress.rounds() * values * INCREMENTS_PER_VALUE);
    assertThat(messages).as("The messages in the queue").isZero();
  }

  private static String key(String member, int slot) {
    return member + "/" + slot;
  }

  private static String content(String key, int seed) {
    byte[] bytes = new byte[VALUE_BYTES / 2];
    new Random(((long) key.hashCode() << 24) + seed).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
