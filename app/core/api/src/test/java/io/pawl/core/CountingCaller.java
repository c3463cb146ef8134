// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.harness.Background;
import io.pawl.ports.testkit.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps incrementing, reading and watching a row, with the default timeout. Nobody else writes the
/// row, so the caller knows what every call must return.
final class CountingCaller {
  private static final Table<String, Long> COUNTS = Table.of("count", Codec.UTF_8, Codec.LONG);

  private final AtomicLong watched;
  private final Watch watch;
  private final CompletableFuture<Void> loop;

  private CountingCaller(AtomicLong watched, Watch watch, CompletableFuture<Void> loop) {
    this.watched = watched;
    this.watch = watch;
    this.loop = loop;
  }

  /// Starts a caller on a row that does not exist yet. It runs until a call fails.
  static CountingCaller start(Database database, String row) {
    AtomicLong watched = new AtomicLong();
    Watch watch = database.watch(view -> countOf(row, view), watched::set);
    return new CountingCaller(watched, watch, Background.run(row, () -> count(database, row)));
  }

  private static void count(Database database, String row) {
    for (long expected = 1; ; expected++) {
      long written = database.transact(tx -> increment(row, tx));
      assertThat(written)
          .as("The count that a transaction has written to %s", row)
          .isEqualTo(expected);
      long found = database.read(view -> countOf(row, view));
      assertThat(found).as("The count that a read has found in %s", row).isEqualTo(expected);
    }
  }

  private static long increment(String row, Transaction tx) {
    long count = countOf(row, tx) + 1;
    tx.put(COUNTS, row, count);
    return count;
  }

  private static long countOf(String row, View view) {
    return view.get(COUNTS, row).orElse(0L);
  }

  /// Waits until the watch has seen further increments. Throws if any call has ever failed.
  void awaitProgress() {
    // The next increment may be a retry that has already committed, and the caller checks an
    // increment only before it starts another.
    long target = watched.get() + 3;
    Deadline.await(
        () -> "the watch sees the count " + target,
        () -> watched.get() >= target || loop.isDone() || watch.failure().isPresent());
    assertThat(watch.failure()).isEmpty();
    if (loop.isDone()) {
      loop.join();
    }
  }
}
