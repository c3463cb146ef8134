// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.FoundRow;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.ReadView;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.StackReserve;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives each run of a function one unchanging state, and tells it what has changed since.
/// Thread-safe.
///
/// The state is a [ReadView] of the store. The changes are a list with a node for each log entry,
/// which only links forward. A reader holds the node at which it began, so the garbage collector
/// drops the nodes that precede the oldest reader.
///
/// ```
/// (entry 7) --> (entry 8) --> (entry 9) --> (entry 10)
///     ^                           ^             ^
///  reader A                    reader B       latest
/// ```
///
/// What a reader holds in the heap and on disk grows with the changes that follow it. Once those
/// exceed [#MAX_BYTES], the applier closes its view, and its reads fail. A reader also ends soon
/// after its call, when a snapshot is installed, and ten minutes after a rewrite of the store.
public final class Readers {
  /// The most bytes of changes that may follow the state of a reader.
  public static final int MAX_BYTES = 64 << 20;

  /// What each changed row counts toward [#MAX_BYTES], besides its key, its old value and its new
  /// one. Each proposal counts as much, for its stored result.
  public static final int OVERHEAD_BYTES = 400;

  /// Limits how many large values are being decrypted at once, and so the heap that this takes.
  private static final int MAX_CONCURRENT_LOADS = 8;

  private static final int LARGE_VALUE_BYTES = 64 << 10;

  private final LocalStore store;
  private final Semaphore largeLoads = new Semaphore(MAX_CONCURRENT_LOADS);

  private final Set<Reader> openReaders = ConcurrentHashMap.newKeySet();

  /// The end of the list. Only the applier changes it.
  private volatile EntryChanges latest = new EntryChanges(0, Set.of(), 0);

  /// No reader expires before [EntryChanges#totalBytes] exceeds this.
  private final AtomicLong nextExpiryBytes = new AtomicLong(Long.MAX_VALUE);

  private volatile boolean isClosed;

  /// The keys of the application's rows that one log entry changed.
  private static final class EntryChanges {
    /// The revision after the entry.
    final long revision;

    final Set<Bytes> keys;

    /// The size of these changes and all earlier ones.
    final long totalBytes;

    volatile @Nullable EntryChanges next;

    EntryChanges(long revision, Set<Bytes> keys, long totalBytes) {
      this.revision = revision;
      this.keys = keys;
      this.totalBytes = totalBytes;
    }
  }

  Readers(LocalStore store) {
    this.store = store;
  }

  /// Runs the commit of a log entry, and records its changes.
  ///
  /// @param rows those of its writes that change an application's rows
  void aroundCommit(int proposals, Map<Bytes, Optional<Bytes>> rows, Runnable commit) {
    long bytes = (long) OVERHEAD_BYTES * proposals + sizeOf(rows);
    commit.run();
    append(new State(store).revision(), ImmutableSet.copyOf(rows.keySet()), bytes);
  }

  private long sizeOf(Map<Bytes, Optional<Bytes>> rows) {
    long bytes = 0;
    for (Map.Entry<Bytes, Optional<Bytes>> row : rows.entrySet()) {
      bytes += OVERHEAD_BYTES + row.getKey().length();
      bytes += store.valueLength(row.getKey());
      bytes += row.getValue().map(Bytes::length).orElse(0);
    }
    return bytes;
  }

  private void append(long revision, Set<Bytes> keys, long bytes) {
    EntryChanges appended = new EntryChanges(revision, keys, latest.totalBytes + bytes);
    latest.next = appended;
    latest = appended;
    if (appended.totalBytes > nextExpiryBytes.get()) {
      closeExpired(appended.totalBytes);
    }
  }

  private void closeExpired(long totalBytes) {
    nextExpiryBytes.set(Long.MAX_VALUE);
    for (Reader reader : openReaders) {
      if (totalBytes > reader.expiryBytes) {
        reader.close();
      } else {
        scheduleExpiryCheck(reader);
      }
    }
  }

  /// Returns a reader of the latest state, which the caller must close.
  ///
  /// @param isAbandoned whether its call has ended, so that its result is no longer needed
  Reader open(BooleanSupplier isAbandoned) {
    requireNotClosed();
    // Take the node before the view, so that the list has every change that the view lacks.
    EntryChanges start = latest;
    Reader reader = new Reader(store.view(), start, isAbandoned);
    openReaders.add(reader);
    scheduleExpiryCheck(reader);
    return reader;
  }

  private void scheduleExpiryCheck(Reader reader) {
    if (reader.expiryBytes < nextExpiryBytes.get()) {
      nextExpiryBytes.accumulateAndGet(reader.expiryBytes, Math::min);
    }
  }

  /// Closes the readers of functions that have outlived their calls, and may never return.
  public void closeAbandoned() {
    openReaders.stream().filter(it -> it.isAbandoned.getAsBoolean()).forEach(Reader::close);
  }

  /// Fails all reads from now on, because the store is about to be closed.
  void close() {
    isClosed = true;
  }

  private void requireNotClosed() {
    if (isClosed) {
      throw ClusterError.NODE_NOT_READY.fault("This member is stopping, or is being repaired.");
    }
  }

  /// Reads the rows of one state. Its reads throw `READ_EXPIRED` once too much has changed, and
  /// `NODE_NOT_READY` once the store has been replaced or closed.
  final class Reader implements AutoCloseable {
    private final ReadView view;

    /// The reader is closed once [EntryChanges#totalBytes] exceeds this.
    private final long expiryBytes;

    private final BooleanSupplier isAbandoned;

    /// The node at which this reader began. Null once it is closed, so that a stalled one does not
    /// keep the list alive.
    private volatile @Nullable EntryChanges start;

    private Reader(ReadView view, EntryChanges start, BooleanSupplier isAbandoned) {
      this.isAbandoned = isAbandoned;
      this.view = view;
      this.expiryBytes = start.totalBytes + MAX_BYTES;
      this.start = start;
    }

    Optional<FoundRow> find(Bytes key) {
      return read(() -> view.find(key));
    }

    /// Returns the rows of a range, without loading their values.
    Iterator<FoundRow> rows(Range<Bytes> range, Direction direction) {
      Iterator<FoundRow> rows = read(() -> view.rows(range, direction));
      return new AbstractIterator<>() {
        @Override
        protected @Nullable FoundRow computeNext() {
          return read(rows::hasNext) ? rows.next() : endOfData();
        }
      };
    }

    /// Returns the stored form of a row that this reader has found.
    Bytes load(FoundRow row) {
      if (row.valueLength() < LARGE_VALUE_BYTES) {
        return read(row::value);
      }
      StackReserve.LARGE.require();
      largeLoads.acquireUninterruptibly();
      try {
        return read(row::value);
      } finally {
        largeLoads.release();
      }
    }

    private <T> T read(Supplier<T> read) {
      requireNotClosed();
      try {
        return read.get();
      } catch (Fault fault) {
        // The view does not know why it was closed, so give the reason if there is one.
        requireNotClosed();
        if (fault.sentinel() == CoreError.READ_EXPIRED && start == null) {
          throw CoreError.READ_EXPIRED.fault(
              "The changes since the function began to read exceed %s bytes.", MAX_BYTES);
        }
        throw fault;
      }
    }

    /// Whether a row in these ranges is known to differ between this state and the latest one.
    boolean seesChangeIn(Stream<Range<Bytes>> ranges) {
      EntryChanges first = start;
      if (first == null || first.next == null) {
        return false;
      }
      RangeSet<Bytes> keysRead = TreeRangeSet.create();
      ranges.forEach(keysRead::add);
      for (EntryChanges entry = first.next; entry != null; entry = entry.next) {
        if (entry.keys.stream().anyMatch(keysRead::contains) && !viewIncludes(entry)) {
          return true;
        }
      }
      return false;
    }

    /// Whether the view already has an entry's changes. That can happen, because it is opened after
    /// the reader has taken its node.
    private boolean viewIncludes(EntryChanges entry) {
      try {
        return new State(view).revision() >= entry.revision;
      } catch (Fault _) {
        return false; // The view was closed meanwhile.
      }
    }

    /// Whether these ranges certainly have the same rows in this state as in the latest one. A
    /// closed reader no longer sees changes, so it cannot be certain.
    boolean isCurrentIn(Stream<Range<Bytes>> ranges) {
      return !seesChangeIn(ranges) && start != null && view.isOpen() && !isClosed;
    }

    @Override
    public void close() {
      start = null;
      view.close();
      openReaders.remove(this);
    }
  }
}
