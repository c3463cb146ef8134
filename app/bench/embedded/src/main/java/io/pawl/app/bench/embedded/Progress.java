// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static com.google.common.base.Verify.verify;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Lists;
import com.google.common.util.concurrent.RateLimiter;
import io.pawl.core.CheckedFunction;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Page;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.View;
import io.pawl.core.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The workloads that show whether calls make progress beside others. Each command responds with
/// lines of numbers, and throws if a result is wrong.
///
/// ```
/// compete CALLERS SECONDS    increments one row, and prints each caller's commits
/// increments RATE SECONDS    the same at a steady rate, and prints the commits
/// overload RATE SECONDS      the same beyond the row's capacity, with a short timeout
/// crowd CALLERS SECONDS      like compete, for many callers, and prints their total commits
/// slow-update                takes 200 ms to increment that row, and prints the milliseconds in all
/// accounts COUNT             creates that many accounts
/// transfers RATE             starts to move money between them
/// stop                       ends the transfers, and prints how many a second have committed
/// total                      reads all accounts, and prints the milliseconds and the runs
/// listen                     watches the stamp
/// stamps COUNT               writes the stamp, and prints the time of each acknowledgment
/// heard                      prints the time at which the listener got each stamp
/// idle-watches COUNT         replaces the watches on rows that nobody writes
/// ```
///
/// Times are in microseconds of [System#nanoTime], which processes on Linux share.
final class Progress {
  private static final Table<String, Long> COUNTS = Table.of("count", Codec.UTF_8, Codec.LONG);
  private static final Table<Integer, Long> BALANCES =
      Table.of("balance", Codec.INTEGER, Codec.LONG);
  private static final long OPENING_BALANCE = 100;
  private static final int PAGE_SIZE = 1000;

  private final Database database;
  private final List<Watch> idleWatches = new ArrayList<>();
  private final Map<Long, Long> heard = new ConcurrentSkipListMap<>();
  private final AtomicBoolean isTransferring = new AtomicBoolean();
  private CompletableFuture<Long> transferRate = completedFuture(0L);
  private int accounts;

  Progress(Database database) {
    this.database = database;
  }

  List<?> run(String command, Scanner in) throws InterruptedException {
    return switch (command) {
      case "compete" -> compete(in.nextInt(), in.nextInt());
      case "increments" -> increments(in.nextInt(), in.nextInt());
      case "overload" -> overload(in.nextInt(), in.nextInt());
      case "crowd" -> crowd(in.nextInt(), in.nextInt());
      case "slow-update" -> slowUpdate();
      case "accounts" -> createAccounts(in.nextInt());
      case "transfers" -> startTransfers(in.nextInt());
      case "stop" -> stopTransfers();
      case "total" -> total();
      case "listen" -> listen();
      case "stamps" -> stamps(in.nextInt());
      case "heard" ->
          heard.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList();
      case "idle-watches" -> replaceIdleWatches(in.nextInt());
      default -> throw new IllegalArgumentException("Unknown command " + command);
    };
  }

  private List<Long> compete(int callers, int seconds) {
    long end = System.nanoTime() + SECONDS.toNanos(seconds);
    List<CompletableFuture<Long>> commits =
        Stream.generate(() -> incrementUntil(end, 0)).limit(callers).toList();
    return commits.stream().map(CompletableFuture::join).toList();
  }

  /// A call that ends too late does not count, because even a starved caller gets its turn then.
  private CompletableFuture<Long> incrementUntil(long end, long commits) {
    return increment()
        .thenCompose(done ->
            System.nanoTime() - end < 0
                ? incrementUntil(end, commits + 1)
                : completedFuture(commits));
  }

  private CompletableFuture<Void> increment() {
    return database.async().run(Progress::addOne);
  }

  private static void addOne(Transaction tx) {
    tx.put(COUNTS, "hot", tx.get(COUNTS, "hot").orElse(0L) + 1);
  }

  private List<Long> overload(int rate, int seconds) {
    return List.of(newOverload(seconds).commitsAtRate(rate));
  }

  private List<Long> crowd(int callers, int seconds) throws InterruptedException {
    return List.of(newOverload(seconds).commitsOfCallers(callers));
  }

  private Overload newOverload(int seconds) {
    return new Overload(
        timeout -> database.withTimeout(timeout).async().run(Progress::addOne),
        Duration.ofSeconds(seconds));
  }

  private List<Long> increments(int rate, int seconds) {
    long end = System.nanoTime() + SECONDS.toNanos(seconds);
    return List.of(atRate(rate, () -> System.nanoTime() - end < 0, this::increment));
  }

  /// Starts calls without waiting for earlier ones, and returns how many a second have completed.
  private static long atRate(
      int rate, BooleanSupplier continues, Supplier<CompletableFuture<?>> call) {
    RateLimiter pace = RateLimiter.create(rate);
    Stopwatch elapsed = Stopwatch.createStarted();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    while (continues.getAsBoolean()) {
      pace.acquire();
      calls.add(call.get());
    }
    calls.forEach(CompletableFuture::join);
    return Math.round(calls.size() * 1e3 / elapsed.elapsed().toMillis());
  }

  private List<Long> slowUpdate() throws InterruptedException {
    Stopwatch elapsed = Stopwatch.createStarted();
    database.run(tx -> {
      long count = tx.get(COUNTS, "hot").orElse(0L);
      Thread.sleep(200);
      tx.put(COUNTS, "hot", count + 1);
    });
    return List.of(elapsed.elapsed().toMillis());
  }

  private List<?> createAccounts(int count) {
    accounts = count;
    for (List<Integer> ids :
        Lists.partition(IntStream.range(0, count).boxed().toList(), PAGE_SIZE)) {
      database.run(tx -> ids.forEach(id -> tx.put(BALANCES, id, OPENING_BALANCE)));
    }
    return List.of();
  }

  private List<?> startTransfers(int rate) {
    isTransferring.set(true);
    transferRate =
        CompletableFuture.supplyAsync(
            () -> atRate(rate, isTransferring::get, this::transfer),
            task -> new Thread(task).start());
    return List.of();
  }

  private CompletableFuture<Void> transfer() {
    int from = ThreadLocalRandom.current().nextInt(accounts);
    int to = ThreadLocalRandom.current().nextInt(accounts);
    return database
        .async()
        .run(tx -> {
          tx.put(BALANCES, from, tx.get(BALANCES, from).orElseThrow() - 1);
          tx.put(BALANCES, to, tx.get(BALANCES, to).orElseThrow() + 1);
        });
  }

  private List<Long> stopTransfers() {
    isTransferring.set(false);
    return List.of(transferRate.join());
  }

  private List<Long> total() {
    AtomicLong runs = new AtomicLong();
    Stopwatch elapsed = Stopwatch.createStarted();
    LongSummaryStatistics balances =
        database
            .withTimeout(Duration.ofMinutes(10))
            .read(view -> {
              runs.incrementAndGet();
              return summarize(view);
            });
    verify(
        balances.getCount() == accounts && balances.getSum() == accounts * OPENING_BALANCE,
        "The total is wrong: %s",
        balances);
    return List.of(elapsed.elapsed().toMillis(), runs.get());
  }

  private static LongSummaryStatistics summarize(View view) {
    LongSummaryStatistics balances = new LongSummaryStatistics();
    Optional<KeyRange<Integer>> rest = Optional.of(KeyRange.all());
    while (rest.isPresent()) {
      Page<Integer, Long> page = view.scan(BALANCES, rest.get(), PAGE_SIZE);
      page.rows().forEach(row -> balances.accept(row.value()));
      rest = page.next();
    }
    return balances;
  }

  private List<?> listen() {
    database.watch(
        view -> view.get(COUNTS, "stamp"),
        stamp -> stamp.ifPresent(it -> heard.putIfAbsent(it, micros())));
    return List.of();
  }

  /// Each stamp is the time at which its write began.
  private List<String> stamps(int count) throws InterruptedException {
    List<String> acknowledged = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long stamp = micros();
      database.run(tx -> tx.put(COUNTS, "stamp", stamp));
      acknowledged.add(stamp + " " + micros());
      Thread.sleep(50);
    }
    return acknowledged;
  }

  private static long micros() {
    return NANOSECONDS.toMicros(System.nanoTime());
  }

  /// Half of them watch a row, and half a range, all in the table that the benchmark writes.
  private List<?> replaceIdleWatches(int count) throws InterruptedException {
    idleWatches.forEach(Watch::close);
    idleWatches.clear();
    CountDownLatch started = new CountDownLatch(count);
    for (int i = 0; i < count; i++) {
      String key = Bulk.key(i) + "-idle";
      CheckedFunction<View, ?, ?> query =
          i % 2 == 0
              ? view -> view.get(PawlStore.RECORDS, key)
              : view -> view.count(PawlStore.RECORDS, KeyRange.prefix(key));
      idleWatches.add(database.watch(query, result -> started.countDown()));
    }
    started.await();
    return List.of();
  }
}
