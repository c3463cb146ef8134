// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.commit.SealedRows;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.wire.Bytes;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a transaction's function. It reads this member's store, and only records its writes.
 * Thread-safe, because a function may hand its transaction to a parallel stream.
 */
public final class Run {
  private static final ThreadLocal<Run> ON_THIS_THREAD = new ThreadLocal<>();

  private final Readers.Reader reader;
  private final StorageCipher cipher;
  private final BooleanSupplier hasCallEnded;
  private final TransactionMemory.Share memory;
  private final ReadWriteSet recorded = new ReadWriteSet(this::reserve);

  private boolean hasReturned;

  /**
   * Set if a read has failed or could not be recorded, or if memory is short. The run then fails
   * with this exception, even if the function has caught it.
   */
  private @Nullable RuntimeException failure;

  /** The function of a transaction. */
  public interface Function<T> {
    T apply(Run run) throws Exception;
  }

  /**
   * A run that has seen a consistent state.
   *
   * @param result what the function has returned or thrown
   * @param toCommit empty if the function has thrown, or has written nothing
   */
  public record Finished<T>(CompletableFuture<T> result, Optional<ReadWriteSet> toCommit) {}

  private Run(
      Readers.Reader reader,
      StorageCipher cipher,
      TransactionMemory.Share memory,
      BooleanSupplier hasCallEnded) {
    this.reader = reader;
    this.cipher = cipher;
    this.memory = memory;
    this.hasCallEnded = hasCallEnded;
  }

  /**
   * Runs a function on this thread.
   *
   * @throws Fault if a read has failed, memory is short, or the run is already known to conflict
   */
  public static <T> Finished<T> of(
      Function<T> function,
      Supplier<Readers.Reader> newReader,
      StorageCipher cipher,
      TransactionMemory.Share memory,
      BooleanSupplier hasCallEnded) {
    try (Readers.Reader reader = newReader.get()) {
      Run run = new Run(reader, cipher, memory, hasCallEnded);
      run.requireCallInProgress();
      memory.startRun();
      return run.finish(run.apply(function));
    }
  }

  public static void requireNoneOnThisThread() {
    checkState(
        ON_THIS_THREAD.get() == null,
        "Transactions cannot be nested. Pass the current one to the inner code, or start the second after the first has completed.");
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

  /**
   * Replaces an exception whose {@code toString} throws. A future calls that method when it
   * propagates an exception, and would never complete.
   */
  private static Throwable printable(Throwable thrown) {
    try {
      var unused = Threads.causeOf(thrown).toString();
      return thrown;
    } catch (RuntimeException | Error broken) {
      return new IllegalStateException(
          "The function threw %s, whose message cannot be built. Correct that class."
              .formatted(thrown.getClass().getName()),
          broken);
    }
  }

  private synchronized <T> Finished<T> finish(CompletableFuture<T> result) {
    hasReturned = true;
    if (failure != null) {
      throw failure;
    }
    if (result.isCompletedExceptionally() || recorded.writes().isEmpty()) {
      // There is nothing to commit. In the serial order, the run takes place at its last read, when
      // everything that it had read was still current.
      return new Finished<>(result, Optional.empty());
    }
    // Fail now if a row that was read has changed, because the commit would be refused anyway.
    reader.requireCurrent();
    return new Finished<>(result, Optional.of(recorded));
  }

  /** Returns the plaintext of a row. */
  public synchronized Optional<Bytes> get(Bytes key) {
    requireActive();
    Optional<Bytes> written = recorded.writes().get(key);
    return written == null ? lookUp(key).map(it -> decrypt(key, it)) : written;
  }

  /**
   * Adds or replaces a row.
   *
   * @param check runs once the memory for the row is reserved, and throws to reject the row
   */
  public synchronized void put(Bytes key, Bytes plaintext, Runnable check) {
    requireActive();
    if (!recorded.hasTouched(key)) {
      // Only the size of the old row matters, so a change to it is no conflict.
      read(() -> reader.lengthOf(key))
          .ifPresent(it -> voidOnFailure(() -> recorded.addLoaded(key, it)));
    }
    recorded.expect(plaintext);
    check.run();
    recorded.addWrite(key, Optional.of(plaintext));
  }

  /** Removes a row, and returns whether it existed. */
  public synchronized boolean remove(Bytes key) {
    requireActive();
    Optional<Bytes> written = recorded.writes().get(key);
    boolean exists = (written == null ? lookUp(key) : written).isPresent();
    if (exists) {
      recorded.addWrite(key, Optional.empty());
    }
    return exists;
  }

  /**
   * Returns the plaintexts of the first rows from {@code start} up to, but excluding, {@code end}.
   * Reads one chunk at a time, and overlays each with this transaction's own writes.
   */
  public synchronized SortedMap<Bytes, Bytes> scan(Bytes start, Bytes end, int limit) {
    requireActive();
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
    Bytes from = start;
    while (rows.size() < limit && from.compareTo(end) < 0) {
      Readers.Chunk chunk = readChunk(from, end, limit - rows.size());
      chunk.rows().forEach((key, envelope) -> rows.put(key, decrypt(key, envelope)));
      recorded
          .writes()
          .subMap(from, chunk.end())
          .forEach(
              (key, written) ->
                  written.ifPresentOrElse(it -> rows.put(key, it), () -> rows.remove(key)));
      from = chunk.end();
    }
    while (rows.size() > limit) {
      rows.pollLastEntry();
    }
    return rows;
  }

  private Readers.Chunk readChunk(Bytes from, Bytes to, int limit) {
    Readers.Chunk chunk = read(() -> reader.scan(from, to, limit));
    voidOnFailure(() -> recorded.addScan(from, chunk));
    return chunk;
  }

  private Optional<Bytes> lookUp(Bytes key) {
    Optional<Bytes> envelope = read(() -> reader.get(key));
    voidOnFailure(() -> recorded.addLookup(key, envelope));
    return envelope;
  }

  private Bytes decrypt(Bytes key, Bytes envelope) {
    return read(() -> decrypt(SealedRows.bind(key, envelope)));
  }

  /**
   * Decrypts a row, or fails if its key has not been unwrapped yet. Unwrapping is left to {@code
   * Replica.maintainKeys}, so that calls do not queue up behind a slow KEK.
   */
  private Bytes decrypt(BoundEnvelope stored) {
    try {
      return Bytes.wrap(cipher.open(stored));
    } catch (Fault fault) {
      if (fault.sentinel() != CoreError.KEY_UNKNOWN) {
        throw fault;
      }
      throw cipher
          .keys()
          .problem()
          .orElse(ClusterError.NODE_NOT_READY.fault("Waiting for the KEK to unwrap a new key."));
    }
  }

  private <T> T read(Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  private void reserve(int commitBytes, int readBytes) {
    voidOnFailure(() -> memory.growTo(commitBytes, readBytes));
  }

  private void voidOnFailure(Runnable step) {
    try {
      step.run();
    } catch (Fault fault) {
      failure = fault;
      throw fault;
    }
  }

  private synchronized void requireActive() {
    StackReserve.require();
    checkState(
        !hasReturned,
        "The transaction's function has returned. Finish all reads and writes inside it, including those of streams and futures.");
    requireCallInProgress();
    if (failure != null) {
      throw failure;
    }
  }

  private void requireCallInProgress() {
    checkState(!hasCallEnded.getAsBoolean(), "The transaction has timed out or was aborted.");
  }
}
