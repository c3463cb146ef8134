// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static com.google.common.base.Verify.verify;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.Iterators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Runs concurrent callers, each of which starts its next call when the previous one has completed.
 * A run throws if any call fails, or if the rows contradict what the calls have returned.
 */
final class Load {
  /** Reading all rows again would take longer than the run itself. */
  private static final int ROWS_TO_READ_BACK = 500;

  private static final int ROWS_PER_BATCH = 100;
  private static final int TIMEOUT_MINUTES = 15;

  private final Counters counters;
  private final int callers;

  enum Operation {
    READ,
    READ_STALE,
    WRITE,
    INCREMENT
  }

  /**
   * A completed call.
   *
   * @param count what it has read or written
   * @param startNanos since the start of the run
   */
  record Call(int caller, int row, long count, long startNanos, long latencyNanos) {}

  Load(Counters counters, int callers) {
    this.counters = counters;
    this.callers = callers;
  }

  /** Adds the rows from {@code first} up to {@code end}, in batches. */
  void fill(int first, int end) {
    IntFunction<CompletableFuture<Long>> addBatch =
        start ->
            counters
                .add(IntStream.range(start, Math.min(start + ROWS_PER_BATCH, end)).boxed().toList())
                .thenApply(done -> 0L);
    Iterator<Integer> starts =
        IntStream.iterate(first, start -> start < end, start -> start + ROWS_PER_BATCH).iterator();
    var unused = new Run(starts, addBatch).await();
  }

  /** Runs an operation on random rows among the first {@code rows}, until the time is up. */
  List<Call> run(Operation operation, int rows, Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    return run(
        operation,
        IntStream.generate(() -> ThreadLocalRandom.current().nextInt(rows))
            .takeWhile(row -> System.nanoTime() - end < 0)
            .iterator());
  }

  List<Call> run(Operation operation, Iterator<Integer> rows) {
    // Unique to this run, so that a lost write shows.
    long written = ThreadLocalRandom.current().nextInt();
    IntFunction<CompletableFuture<Long>> call =
        switch (operation) {
          case READ -> counters::read;
          case READ_STALE -> counters::readStale;
          case WRITE -> row -> counters.write(row, written).thenApply(done -> written);
          case INCREMENT -> counters::increment;
        };
    List<Call> calls = new Run(rows, call).await();

    Map<Integer, List<Long>> countsByRow =
        calls.stream().collect(groupingBy(Call::row, mapping(Call::count, toList())));
    if (operation == Operation.INCREMENT) {
      countsByRow.forEach(Load::verifyConsecutive);
    }
    readBack(countsByRow);
    return calls;
  }

  /** A lost update repeats a count, and one that is applied twice skips a count. */
  private static void verifyConsecutive(int row, List<Long> counts) {
    long first = Collections.min(counts);
    List<Long> expected = LongStream.range(first, first + counts.size()).boxed().toList();
    verify(
        counts.stream().sorted().toList().equals(expected),
        "The %s increments of row %s do not add up.",
        counts.size(),
        row);
  }

  private void readBack(Map<Integer, List<Long>> countsByRow) {
    List<Integer> rows = new ArrayList<>(countsByRow.keySet());
    Collections.shuffle(rows);
    Iterator<Integer> sample = Iterators.limit(rows.iterator(), ROWS_TO_READ_BACK);
    for (Call read : new Run(sample, counters::read).await()) {
      long expected = Collections.max(requireNonNull(countsByRow.get(read.row())));
      verify(
          read.count() == expected, "Row %s holds %s, not %s.", read.row(), read.count(), expected);
    }
  }

  /** Calls once for each of the rows. */
  private final class Run {
    private final Iterator<Integer> rows;
    private final IntFunction<CompletableFuture<Long>> operation;
    private final List<Call> calls = new ArrayList<>();
    private final CompletableFuture<List<Call>> result = new CompletableFuture<>();
    private final long startNanos = System.nanoTime();
    private int activeCallers = callers;

    Run(Iterator<Integer> rows, IntFunction<CompletableFuture<Long>> operation) {
      this.rows = rows;
      this.operation = operation;
    }

    List<Call> await() {
      IntStream.range(0, callers).forEach(this::callNext);
      return result.orTimeout(TIMEOUT_MINUTES, MINUTES).join();
    }

    private void callNext(int caller) {
      nextRow().ifPresent(row -> call(caller, row));
    }

    /** Returns empty if the caller must stop. The last one to stop ends the run. */
    private synchronized OptionalInt nextRow() {
      if (rows.hasNext() && !result.isDone()) {
        return OptionalInt.of(rows.next());
      }
      activeCallers--;
      if (activeCallers == 0) {
        result.complete(calls);
      }
      return OptionalInt.empty();
    }

    private void call(int caller, int row) {
      long start = elapsedNanos();
      operation
          .apply(row)
          .thenAccept(count -> add(new Call(caller, row, count, start, elapsedNanos() - start)))
          .thenRun(() -> callNext(caller))
          .exceptionally(
              failure -> {
                result.completeExceptionally(failure);
                return null;
              });
    }

    private synchronized void add(Call call) {
      calls.add(call);
    }

    private long elapsedNanos() {
      return System.nanoTime() - startNanos;
    }
  }
}
