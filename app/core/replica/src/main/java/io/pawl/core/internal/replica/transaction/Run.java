// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Range;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.StackReserve;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One execution of an application's function: what its `View` or `Transaction` calls, once the
/// keys and values are encoded. Start at [#execute]. Thread-safe, because a function may hand its
/// transaction to a parallel stream.
///
/// A run reads this member's rows as they were at its first read, and sees its own writes on top of
/// them. It changes nothing. It only records its reads and writes, and returns them as the
/// [Changes] to commit.
///
/// A function may catch any exception and carry on, but two kinds still decide the run's outcome:
///
/// - A *failure* means that a read has failed or went unrecorded, or that memory is short. The
///   function may have acted on an incomplete state, so [#execute] throws the failure.
/// - A [mistake][#recordMistake] is the function's own fault. It becomes the function's result.
public final class Run {
  private static final ThreadLocal<Run> ON_THIS_THREAD = new ThreadLocal<>();

  /// Reading a cached row never blocks, so hundreds of functions that loop over such reads would
  /// keep the log's threads waiting for a CPU until the member loses its quorum. A run therefore
  /// gives up its CPU after this many operations.
  private static final int OPERATIONS_PER_YIELD = 32;

  private final Context context;
  private final AccessTracker recorded;

  /// Opened at the first read, so that the state is as recent as possible.
  private Readers.@Nullable Reader reader;

  private boolean hasReturned;
  private long operations;

  /// An exception that fails the run, even if the function has caught it.
  private @Nullable RuntimeException failure;

  /// The first exception that [#recordMistake] received.
  private @Nullable RuntimeException mistake;

  /// The function of a transaction.
  public interface Function<T> {
    T apply(Run run) throws Exception;
  }

  /// What a function may do.
  public enum Access {
    READ_ONLY,
    READ_WRITE
  }

  /// Lets a simulation follow a run. A node has no observer.
  public interface Observer {
    /// Reports that the function is about to put or remove a row.
    default void onWrite(Bytes key, RowDecoder decoder) {}
  }

  /// What a run needs from its member and its call.
  ///
  /// @param trigger if the run has nothing to commit, this completes once a row that it has read
  ///   changes. See [#fireOnChange]
  public record Context(
      Access access,
      LocalTransactions transactions,
      TransactionMemory.Share memory,
      BooleanSupplier hasCallEnded,
      Optional<CompletableFuture<Void>> trigger,
      Observer observer) {}

  /// A run that has seen a consistent state.
  ///
  /// @param result what the function has returned or thrown
  /// @param toCommit empty if the function has thrown, or has written nothing
  /// @param isDoomed whether a row that it has read has changed, so that its commit would be
  ///   refused
  public record Finished<T>(
      CompletableFuture<T> result, Optional<Changes> toCommit, boolean isDoomed) {}

  private Run(Context context) {
    this.context = context;
    this.recorded =
        context.access() == Access.READ_ONLY ? new ReadSet() : new ReadWriteSet(this::reserve);
  }

  // Starting and finishing.

  /// Runs a function on this thread.
  ///
  /// @throws Fault if a read has failed, or memory is short
  public static <T> Finished<T> execute(Function<T> function, Context context) {
    Run run = new Run(context);
    run.requireCallInProgress();
    context.memory().startRun();
    try {
      return run.finish(run.apply(function));
    } finally {
      run.close();
    }
  }

  public static void requireNoneOnThisThread() {
    checkState(
        ON_THIS_THREAD.get() == null,
        "Transactions, reads and watches cannot be nested. Pass the function's argument to the inner code, or make the second call after the first has completed.");
  }

  private <T> CompletableFuture<T> apply(Function<T> function) {
    ON_THIS_THREAD.set(this);
    try {
      return completedFuture(function.apply(this));
    } catch (Throwable thrown) {
      return failedFuture(printable(thrown));
    } finally {
      ON_THIS_THREAD.remove();
    }
  }

  /// Replaces an exception whose `toString` throws. A future calls that method when it propagates
  /// an exception, and would never complete.
  private static Throwable printable(Throwable thrown) {
    try {
      var _ = Failures.causeOf(thrown).toString();
      return thrown;
    } catch (RuntimeException | Error broken) {
      return new IllegalStateException(
          "The function threw %s, whose message cannot be built. Correct that class."
              .formatted(thrown.getClass().getName()),
          broken);
    }
  }

  public Observer observer() {
    return context.observer();
  }

  /// Records an exception that tells the function of a mistake. If the function catches it, the run
  /// ends as if the function had thrown it, because its work may be only half done.
  public synchronized void recordMistake(RuntimeException thrown) {
    if (mistake == null) {
      mistake = thrown;
    }
  }

  private synchronized <T> Finished<T> finish(CompletableFuture<T> returned) {
    hasReturned = true;
    if (failure != null) {
      throw failure;
    }
    CompletableFuture<T> result =
        mistake == null || returned.isCompletedExceptionally() ? returned : failedFuture(mistake);
    if (result.isCompletedExceptionally() || recorded.writes().isEmpty()) {
      // There is nothing to commit. In the serial order, the run takes place at its first read.
      context.trigger().ifPresent(this::addTrigger);
      return new Finished<>(result, Optional.empty(), /* isDoomed= */ false);
    }
    return new Finished<>(
        result, Optional.of(writable().toChanges()), reader().seesChangeIn(recorded.keysRead()));
  }

  private synchronized void close() {
    hasReturned = true;
    if (reader != null) {
      reader.close();
    }
  }

  // What the function can do.

  /// Returns the value of a row.
  public synchronized Optional<Bytes> get(Bytes key) {
    beginOperation();
    Optional<Bytes> written = recorded.writes().get(key);
    return written == null ? lookUp(key).map(it -> valueOf(key, it)) : written;
  }

  /// Returns the value in a stored row. A read-only run fails instead if memory is too short for
  /// it.
  private Bytes valueOf(Bytes key, Bytes row) {
    try {
      reserveResult(ReadWriteSet.sizeOf(key, row));
      return ApplicationRows.valueOf(row);
    } finally {
      releaseResult();
    }
  }

  /// Returns the first rows of a range with their values, in the order of the scan.
  public synchronized NavigableMap<Bytes, Bytes> scan(
      Range<Bytes> range, Direction direction, int limit) {
    beginOperation();
    try {
      return collect(range, direction, limit);
    } finally {
      releaseResult();
    }
  }

  private NavigableMap<Bytes, Bytes> collect(Range<Bytes> range, Direction direction, int limit) {
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>(direction.order());
    AtomicLong bytes = new AtomicLong();
    visit(
        range,
        direction,
        (key, loader) -> {
          Bytes value = loader.get();
          if (isResultTooLarge(bytes.addAndGet(ReadWriteSet.sizeOf(key, value)))) {
            return false;
          }
          reserveResult(bytes.get());
          rows.put(key, value);
          return rows.size() < limit;
        });
    if (isResultTooLarge(bytes.get())) {
      throw CoreError.TRANSACTION_TOO_LARGE.fault(
          "The rows of one scan exceed %s bytes. Use View.stream, or scan the range in smaller pages.",
          TransactionLimits.MAX_READ_BYTES);
    }
    return rows;
  }

  /// Counts the rows of a range.
  public synchronized long count(Range<Bytes> range) {
    beginOperation();
    AtomicLong count = new AtomicLong();
    visit(
        range,
        Direction.ASCENDING,
        (_, _) -> {
          count.incrementAndGet();
          return true;
        });
    return count.get();
  }

  /// Counts the rows of each table that has any.
  public synchronized SortedMap<String, Long> countByTable() {
    beginOperation();
    ImmutableSortedMap.Builder<String, Long> counts = ImmutableSortedMap.naturalOrder();
    Optional<Bytes> key = firstKey(ApplicationRows.ALL);
    while (key.isPresent()) {
      String table = ApplicationRows.tableOf(key.get());
      Range<Bytes> rows = ApplicationRows.rangeOf(table);
      counts.put(table, count(rows));
      key = firstKey(Range.closedOpen(rows.upperEndpoint(), ApplicationRows.ALL.upperEndpoint()));
    }
    return counts.buildOrThrow();
  }

  /// Adds or replaces a row.
  ///
  /// @param check runs once the memory for the row is reserved, and throws to reject the row
  public synchronized void put(Bytes key, Bytes value, Runnable check) {
    beginOperation();
    ReadWriteSet changes = writable();
    if (!changes.hasTouched(key)) {
      // Only the size of the old row matters, so a change to it is no conflict.
      failRunIfThrows(
          () -> reader().find(key).ifPresent(old -> changes.addLoaded(key, old.valueLength())));
    }
    changes.reserveFor(value);
    check.run();
    changes.addWrite(key, Optional.of(value));
  }

  /// Removes a row, and returns whether it existed.
  public synchronized boolean remove(Bytes key) {
    beginOperation();
    Optional<Bytes> written = recorded.writes().get(key);
    boolean exists = (written == null ? lookUp(key) : written).isPresent();
    if (exists) {
      writable().addWrite(key, Optional.empty());
    }
    return exists;
  }

  /// Completes a trigger once a row that has been read so far differs from what this run has seen.
  /// That may be at once, or on the applier's thread, which must not block.
  public synchronized void fireOnChange(CompletableFuture<Void> trigger) {
    beginOperation();
    addTrigger(trigger);
  }

  private void addTrigger(CompletableFuture<Void> trigger) {
    // Add the trigger first, so that no change falls between it and the check.
    context.transactions().triggers().add(Footprint.of(recorded.keysRead()).widened(), trigger);
    if (!reader().isCurrentIn(recorded.keysRead())) {
      trigger.complete(null);
    }
  }

  // Reading and recording.

  private ReadWriteSet writable() {
    checkState(context.access() == Access.READ_WRITE, "This function may only read.");
    return (ReadWriteSet) recorded;
  }

  private Readers.Reader reader() {
    if (reader == null) {
      reader = context.transactions().readers().open(context.hasCallEnded());
    }
    return reader;
  }

  private Optional<Bytes> firstKey(Range<Bytes> range) {
    List<Bytes> first = new ArrayList<>();
    visit(
        range,
        Direction.ASCENDING,
        (key, _) -> {
          first.add(key);
          return false;
        });
    return first.stream().findFirst();
  }

  private void visit(Range<Bytes> range, Direction direction, AccessTracker.Visitor visitor) {
    AccessTracker.Visitor whileInProgress =
        (key, value) -> {
          requireCallInProgress();
          return visitor.visit(key, value);
        };
    failRunIfThrows(() -> recorded.scan(reader(), range, direction, whileInProgress));
  }

  private Optional<Bytes> lookUp(Bytes key) {
    try {
      Optional<Bytes> row = reader().find(key).map(reader()::load);
      recorded.addLookup(key, row);
      return row;
    } catch (RuntimeException e) {
      failure = e; // It fails the run, even if the function catches it.
      throw e;
    }
  }

  /// Runs a step whose exception fails the run, even if the function catches it.
  private void failRunIfThrows(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  /// Precedes each of the function's operations. Throws unless the run may continue, and now and
  /// then yields the CPU.
  private synchronized void beginOperation() {
    StackReserve.SMALL.require();
    if (++operations % OPERATIONS_PER_YIELD == 0) {
      context.transactions().scheduler().yieldCpu();
    }
    checkState(
        !hasReturned,
        "The transaction's function has returned. Finish all reads and writes inside it, including those of streams and futures.");
    requireCallInProgress();
    if (failure != null) {
      throw failure;
    }
  }

  private void requireCallInProgress() {
    checkState(
        !context.hasCallEnded().getAsBoolean(),
        "The transaction has timed out, or was interrupted or aborted.");
  }

  // Memory. A run that may write reserves it for all that it records. A read-only run records
  // little, and reserves it only while it builds the result of one read.

  private void reserve(int commitBytes, int readBytes) {
    failRunIfThrows(() -> context.memory().growTo(commitBytes, readBytes));
  }

  /// Reserves memory for the rows that a read-only run is about to return.
  private void reserveResult(long bytes) {
    if (context.access() == Access.READ_ONLY) {
      reserve(/* commitBytes= */ 0, (int) bytes);
    }
  }

  /// Only a read-only run needs this limit for each scan. A [ReadWriteSet] limits all reads
  /// together.
  private boolean isResultTooLarge(long bytes) {
    return context.access() == Access.READ_ONLY && bytes > TransactionLimits.MAX_READ_BYTES;
  }

  /// A read-only run can last for minutes, so it must not keep memory that transactions need.
  private void releaseResult() {
    if (context.access() == Access.READ_ONLY) {
      context.memory().release();
    }
  }
}
