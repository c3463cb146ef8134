// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static com.google.common.base.Verify.verify;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.base.Stopwatch;
import com.google.common.math.Quantiles;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Member;
import io.pawl.core.Page;
import io.pawl.core.RekeyProgress.Stage;
import io.pawl.core.View;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// The operations that pass over all rows. They use only the public API, so that they also run on
/// an earlier release. The commands are:
///
/// ```
/// bulk snapshot           compacts the log
/// bulk scan ROWS          reads all rows, and checks their number
/// bulk remove NODE        removes a member
/// bulk backup FILE        writes and verifies a backup
/// bulk rekey ROWS RATE    rekeys beside RATE updates a second. Prints the milliseconds of the
///                         rekey and of its erasure, and the updates' p99
/// ```
final class Bulk {
  private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(10);
  private static final int PAGE_SIZE = 1000;

  private final PawlStore store;

  Bulk(PawlStore store) {
    this.store = store;
  }

  /// Returns the key that YCSB gives a record if its property `insertorder` is "ordered".
  static String key(int record) {
    return "user" + record;
  }

  List<Long> run(String command, Scanner in) throws InterruptedException {
    switch (command) {
      case "snapshot" -> store.database().compact();
      case "scan" -> scan(in.nextInt());
      case "remove" -> remove(in.next());
      case "backup" -> store.node().backUp(Path.of(in.nextLine().strip()));
      case "rekey" -> {
        return rekey(in.nextInt(), in.nextInt());
      }
      default -> throw new IllegalArgumentException("Unknown command bulk " + command);
    }
    return List.of();
  }

  private void remove(String node) {
    Database database = store.database();
    for (Member member : database.members()) {
      if (member.name().equals(node)) {
        database.removeMember(member.id());
      }
    }
  }

  private void scan(int expected) {
    int rows = store.database().withTimeout(SCAN_TIMEOUT).read(Bulk::readAll);
    verify(rows == expected, "The scan returned %s rows, not %s.", rows, expected);
  }

  private static int readAll(View view) {
    int rows = 0;
    Optional<KeyRange<String>> rest = Optional.of(KeyRange.all());
    while (rest.isPresent()) {
      Page<String, byte[]> page = view.scan(PawlStore.RECORDS, rest.get(), PAGE_SIZE);
      rows += page.rows().size();
      rest = page.next();
    }
    return rows;
  }

  private List<Long> rekey(int rows, int rate) throws InterruptedException {
    Stopwatch clock = Stopwatch.createStarted();
    Map<Stage, Long> starts = new ConcurrentHashMap<>();
    CompletableFuture<?> rekey =
        store
            .database()
            .async()
            .keys()
            .rekey(it -> starts.putIfAbsent(it.stage(), clock.elapsed(MILLISECONDS)));
    List<Long> latencies = updateDuring(rekey, rows, rate);
    rekey.join();

    long total = requireNonNull(starts.get(Stage.DONE));
    long erasure = total - requireNonNull(starts.get(Stage.ERASING));
    long p99 = Math.round(Quantiles.percentiles().index(99).compute(latencies));
    return List.of(total, erasure, p99);
  }

  /// Returns the latencies in milliseconds. Each counts from when its call was due, so that a pause
  /// of the whole process cannot hide the calls that it has delayed.
  private List<Long> updateDuring(CompletableFuture<?> work, int rows, int rate)
      throws InterruptedException {
    List<CompletableFuture<Long>> latencies = new ArrayList<>();
    long start = System.nanoTime();
    while (!work.isDone()) {
      long due = start + SECONDS.toNanos(latencies.size()) / rate;
      NANOSECONDS.sleep(due - System.nanoTime());
      latencies.add(
          rewrite(key(ThreadLocalRandom.current().nextInt(rows)))
              .thenApply(done -> NANOSECONDS.toMillis(System.nanoTime() - due)));
    }
    return latencies.stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<Void> rewrite(String key) {
    return store
        .database()
        .async()
        .run(tx -> tx.put(PawlStore.RECORDS, key, tx.get(PawlStore.RECORDS, key).orElseThrow()));
  }
}
