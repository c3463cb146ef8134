// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.PageTree.PageSource;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The rows as of one commit, for snapshot reads. Reads take no lock, and never delay a commit.
/// Until it is closed, a view keeps its memtables in the heap and its pages on disk. Thread-safe.
public final class ReadView implements OrderedBytes, AutoCloseable {
  /// A removed row stays in a memtable until the next flush, and every scan has to step over it.
  /// The consumer of a queue would slow down with each row that it takes, so a scan that steps over
  /// this many asks for a flush.
  private static final int MAX_SKIPPED_REMOVALS = 512;

  private final PageStore store;
  private final PageSource pages;
  private final Runnable requestFlush;

  /// Null once this view is closed.
  private final AtomicReference<PageStore.@Nullable Version> pinned;

  /// Takes over a pin on the version's tree.
  ///
  /// @param requestFlush see [#MAX_SKIPPED_REMOVALS]
  ReadView(PageStore store, PageStore.Version version, PageSource source, Runnable requestFlush) {
    this.store = store;
    this.requestFlush = requestFlush;
    this.pinned = new AtomicReference<>(version);
    this.pages = ref -> read(source, ref);
  }

  private byte[] read(PageSource source, PageRef ref) {
    try {
      return source.read(ref);
    } catch (Fault fault) {
      // Another thread may have closed this view, and a missing page is then no sign of corruption.
      requireOpen();
      throw store.report(fault);
    }
  }

  /// Returns the version that this view reads, or throws if the view or its store is closed.
  private PageStore.Version requireOpen() {
    store.requireOpen();
    PageStore.Version version = pinned.get();
    if (version == null) {
      throw CoreError.READ_EXPIRED.fault("");
    }
    return version;
  }

  /// Whether reads can still succeed, because neither this view nor its store has been closed.
  public boolean isOpen() {
    return pinned.get() != null && store.isOpen();
  }

  public Optional<FoundRow> find(Bytes key) {
    return requireOpen().find(key, pages);
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return find(key).map(FoundRow::value);
  }

  /// Returns the rows of a range, which includes its lower bound and excludes its upper bound.
  public Iterator<FoundRow> rows(Range<Bytes> range, Direction direction) {
    Bytes bound = direction == Direction.ASCENDING ? range.lowerEndpoint() : range.upperEndpoint();
    byte[] start = bound.toArray();
    PageStore.Version version = requireOpen();
    Iterator<Cell> changes =
        overlay(
            version.active().scan(start, direction),
            version.frozen().scan(start, direction),
            direction);
    Iterator<Cell> merged =
        overlay(changes, version.tree().scan(start, direction, pages), direction);
    return new AbstractIterator<>() {
      private int skippedRemovals;

      @Override
      protected @Nullable FoundRow computeNext() {
        while (merged.hasNext()) {
          Cell cell = merged.next();
          FoundRow row = new FoundRow(cell, pages);
          if (!range.contains(row.key())) {
            break;
          }
          if (!cell.isRemoval()) {
            return row;
          }
          if (++skippedRemovals == MAX_SKIPPED_REMOVALS) {
            requestFlush.run();
          }
        }
        return endOfData();
      }
    };
  }

  /// Merges two scans. If both have a key, the newer cell hides the older one.
  private static Iterator<Cell> overlay(
      Iterator<Cell> newerCells, Iterator<Cell> olderCells, Direction direction) {
    if (!newerCells.hasNext()) {
      return olderCells;
    }
    PeekingIterator<Cell> newer = Iterators.peekingIterator(newerCells);
    PeekingIterator<Cell> older = Iterators.peekingIterator(olderCells);
    return new AbstractIterator<>() {
      @Override
      protected @Nullable Cell computeNext() {
        if (!newer.hasNext()) {
          return older.hasNext() ? older.next() : endOfData();
        }
        if (!older.hasNext()) {
          return newer.next();
        }
        int order = requireNonNull(newer.peek()).compareKeyTo(requireNonNull(older.peek()));
        if (order == 0) {
          older.next();
          return newer.next();
        }
        boolean isNewerFirst = direction == Direction.ASCENDING ? order < 0 : order > 0;
        return isNewerFirst ? newer.next() : older.next();
      }
    };
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    visit(Range.atLeast(from), visitor);
  }

  /// Does not load the value that follows the range, which may be large.
  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    if (from.compareTo(to) < 0) {
      visit(Range.closedOpen(from, to), visitor);
    }
  }

  private void visit(Range<Bytes> range, BiPredicate<Bytes, Bytes> visitor) {
    Iterator<FoundRow> rows = rows(range, Direction.ASCENDING);
    boolean wantsMore = true;
    while (wantsMore && rows.hasNext()) {
      FoundRow row = rows.next();
      wantsMore = visitor.test(row.key(), row.value());
    }
  }

  /// Releases the pin. Any thread may call this, and later reads fail with `READ_EXPIRED`.
  @Override
  public void close() {
    PageStore.Version version = pinned.getAndSet(null);
    if (version != null) {
      store.unpin(version);
    }
  }
}
