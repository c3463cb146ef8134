// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.Range;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.transaction.VersionTree.Version;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.StackReserve;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * Gives each reader one unchanging state of a store that has no snapshots (ADR 0111). Thread-safe.
 *
 * <p>Before the applier changes rows, it saves their old versions here. A reader works in the
 * opposite order: it first reads the store, and then looks for a version that was replaced after
 * its own state. If the store's row is too new, the reader is therefore certain to find the right
 * one. Neither side waits for the other.
 *
 * <p>All readers share the old versions, which stay until no open reader needs them. Beyond {@link
 * #MAX_BYTES}, the oldest are dropped, and the readers that needed them fail. A reader does not
 * step over the versions that only older readers need.
 */
public final class RowHistory {
  /** The most bytes of old versions, for all readers together. */
  public static final int MAX_BYTES = 32 << 20;

  /** What each old version counts toward {@link #MAX_BYTES}, besides its key and its row. */
  public static final int OVERHEAD_BYTES = 320;

  /** Limits how many rows are being loaded at once, and so the memory that they take. */
  private static final int MAX_CONCURRENT_LOADS = 8;

  private final LocalStore store;
  private final Semaphore loads = new Semaphore(MAX_CONCURRENT_LOADS);

  /** Only the applier changes it. */
  private final VersionTree versions;

  /** In the order of their opening, so the first one has the oldest state. */
  @GuardedBy("this")
  private final Set<Reader> open = new LinkedHashSet<>();

  /** States are numbered consecutively. This is the one that a new reader gets. */
  private volatile long latest;

  /** The oldest state whose rows are all still known. */
  private volatile long oldestKept;

  /** The states before this one belong to a store that has since been replaced. */
  private volatile long oldestValid;

  RowHistory(LocalStore store) {
    this(store, Comparator.naturalOrder());
  }

  @VisibleForTesting
  RowHistory(LocalStore store, Comparator<Bytes> order) {
    this.store = store;
    this.versions = new VersionTree(order);
  }

  /** Saves the rows that the applier is about to change. */
  void save(Set<Bytes> keys) {
    long next = latest + 1;
    for (Bytes key : keys) {
      Optional<Bytes> row = store.get(key);
      int bytes = OVERHEAD_BYTES + key.length() + row.map(Bytes::length).orElse(0);
      versions.add(new Version(key, next, row, bytes));
      // The rows may have grown since the transaction has counted them.
      while (versions.bytes() > MAX_BYTES) {
        dropReplacedBy(versions.oldest());
      }
    }
  }

  /** Gives new readers the state that the applier has just committed, and drops old versions. */
  void advance() {
    long oldestNeeded = publish();
    if (versions.oldest() <= oldestNeeded) {
      dropReplacedBy(oldestNeeded);
    }
  }

  /** Returns the oldest state that is being read. */
  private synchronized long publish() {
    latest = latest + 1;
    return open.isEmpty() ? latest : open.iterator().next().state;
  }

  private void dropReplacedBy(long state) {
    // Announce the loss first. A reader checks for it last, so it cannot miss a version unawares.
    oldestKept = state;
    versions.removeReplacedBy(state);
  }

  /** Fails all reads, because the store is about to be replaced or closed. */
  void suspend() {
    oldestValid = Long.MAX_VALUE;
  }

  /** Lets new readers read the replaced store. The earlier ones keep failing. */
  synchronized void resume() {
    open.clear();
    advance();
    oldestValid = latest;
  }

  /** Returns a reader of the latest state, which the caller must close. */
  synchronized Reader open() {
    Reader reader = new Reader(latest);
    open.add(reader);
    return reader;
  }

  private synchronized void close(Reader reader) {
    open.remove(reader);
  }

  /**
   * Reads the rows of one state. Its reads throw {@code READ_EXPIRED} once versions that it may
   * need have been dropped, and {@code NODE_NOT_READY} once the store has been replaced.
   */
  final class Reader implements AutoCloseable {
    private final long state;

    private Reader(long state) {
      this.state = state;
    }

    Optional<Bytes> get(Bytes key) {
      Optional<Bytes> current = store.getIfCached(key).or(() -> load(key));
      Optional<Bytes> row = versions.find(key, state).map(Version::row).orElse(current);
      requireIntact();
      return row;
    }

    private Optional<Bytes> load(Bytes key) {
      StackReserve.LARGE.require();
      loads.acquireUninterruptibly();
      try {
        return store.get(key);
      } finally {
        loads.release();
      }
    }

    /** Returns the key of the first row that a scan of the range visits, without loading it. */
    Optional<Bytes> firstKey(Range<Bytes> range, Direction direction) {
      Range<Bytes> rest = range;
      while (true) {
        Optional<Bytes> current = store.firstKey(rest, direction);
        Optional<Bytes> changed = versions.firstChanged(rest, direction, state, Long.MAX_VALUE);
        Optional<Bytes> key =
            Stream.concat(current.stream(), changed.stream()).min(direction.order());
        if (key.isEmpty() || existed(key.get(), /* existsNow= */ key.equals(current))) {
          requireIntact();
          return key;
        }
        rest = direction.remaining(key.get(), rest);
      }
    }

    private boolean existed(Bytes key, boolean existsNow) {
      return versions.find(key, state).map(it -> it.row().isPresent()).orElse(existsNow);
    }

    /** Whether a row in these ranges is known to differ between this state and the latest one. */
    boolean seesChangeIn(Stream<Range<Bytes>> ranges) {
      long now = latest;
      return now > state
          && ranges.anyMatch(
              range -> versions.firstChanged(range, Direction.ASCENDING, state, now).isPresent());
    }

    /** Whether these ranges certainly have the same rows in this state as in the latest one. */
    boolean isCurrentIn(Stream<Range<Bytes>> ranges) {
      return !seesChangeIn(ranges) && state >= oldestKept && state >= oldestValid;
    }

    private void requireIntact() {
      if (state < oldestValid) {
        throw ClusterError.NODE_NOT_READY.fault(
            "This member has installed a snapshot, or is being repaired.");
      }
      if (state < oldestKept && state == latest) {
        throw LogError.OVERLOADED.fault("This member is applying a very large entry.");
      }
      if (state < oldestKept) {
        throw CoreError.READ_EXPIRED.fault(
            "The rows that were replaced or removed since the function began to read exceed %s bytes.",
            MAX_BYTES);
      }
    }

    @Override
    public void close() {
      RowHistory.this.close(this);
    }
  }
}
