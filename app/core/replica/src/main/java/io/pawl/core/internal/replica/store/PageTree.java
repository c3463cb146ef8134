// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One version of a copy-on-write B+ tree. Its pages never change. A [Merge] instead writes new
/// leaves, and new branches up to a new root, which share all other pages with this version.
///
/// @param root empty if the tree has no rows
/// @param nextId above the ID of each of its pages, and not above that of any page written later.
///   It grows with every version, and so also identifies this one
/// @param pageCount includes the pages of overflowing values
record PageTree(Optional<PageRef> root, long nextId, long pageCount) {
  static final PageTree EMPTY = new PageTree(Optional.empty(), /* nextId= */ 1, /* pageCount= */ 0);

  /// Returns the plaintext of pages.
  interface PageSource {
    byte[] read(PageRef ref);
  }

  Optional<Cell> find(byte[] key, PageSource pages) {
    if (root.isEmpty()) {
      return Optional.empty();
    }
    TreePage page = new TreePage(pages.read(root.get()));
    while (!page.isLeaf()) {
      page = new TreePage(pages.read(page.cell(page.childIndex(key)).ref()));
    }
    int index = page.ceilingIndex(key);
    return page.hasKeyAt(index, key) ? Optional.of(page.cell(index)) : Optional.empty();
  }

  /// Ascends from `start` inclusive, or descends from `start` exclusive.
  Iterator<Cell> scan(byte[] start, Direction direction, PageSource pages) {
    Cursor cursor = new Cursor(start, direction == Direction.ASCENDING, pages);
    root.ifPresent(cursor::enter);
    return cursor;
  }

  /// Walks the tree depth-first. Leaves do not link to their neighbors, because copying one would
  /// then mean copying them all.
  private static final class Cursor extends AbstractIterator<Cell> {
    private final byte[] start;
    private final boolean ascends;
    private final PageSource pages;
    private final Deque<Position> path = new ArrayDeque<>();

    /// A page, and the next of its cells to visit.
    private static final class Position {
      final TreePage page;
      int index;

      Position(TreePage page, int index) {
        this.page = page;
        this.index = index;
      }
    }

    Cursor(byte[] start, boolean ascends, PageSource pages) {
      this.start = start;
      this.ascends = ascends;
      this.pages = pages;
    }

    void enter(PageRef ref) {
      TreePage page = new TreePage(pages.read(ref));
      path.push(new Position(page, firstIndexIn(page)));
    }

    private int firstIndexIn(TreePage page) {
      if (!ascends) {
        return page.ceilingIndex(start) - 1;
      }
      return page.isLeaf() ? page.ceilingIndex(start) : page.childIndex(start);
    }

    @Override
    protected @Nullable Cell computeNext() {
      while (!path.isEmpty()) {
        Position at = path.element();
        if (at.index < 0 || at.index == at.page.cellCount()) {
          path.pop();
          continue;
        }
        Cell cell = at.page.cell(at.index);
        at.index += ascends ? 1 : -1;
        if (!cell.isChild()) {
          return cell;
        }
        enter(cell.ref());
      }
      return endOfData();
    }
  }

  /// Merges the first of some sorted changes into a tree, and stops once it has handled a step's
  /// worth of bytes. It rewrites each page that it touches once, however many changes fall into it.
  ///
  /// Merging into a page yields a list of cells of any length, which the parent then cuts into
  /// pages. That one rule splits a page that has grown, drops one that is empty, and, by carrying
  /// the cells over to the next child, joins one that has shrunk with its neighbor.
  static final class Merge {
    private final PageTree base;
    private final PeekingIterator<Cell> changes;
    private final Pager.Batch batch;
    private final int pageBytes;
    private int remainingBytes;
    private @Nullable Cell lastChange;

    /// @param changes at least one, in ascending order
    Merge(PageTree base, Iterator<Cell> changes, Pager.Batch batch, StoreSizes sizes) {
      this.base = base;
      this.changes = Iterators.peekingIterator(changes);
      this.batch = batch;
      this.pageBytes = sizes.pageBytes();
      this.remainingBytes = sizes.stepBytes();
    }

    /// Adds the new pages to the batch, and returns the tree that has them.
    PageTree run() {
      List<Cell> top =
          base.root().isPresent()
              ? mergeInto(take(base.root().get()), /* end= */ null)
              : mergeRows(List.of(), /* end= */ null);
      // Add levels until one page is left. A root with a single child is replaced by that child.
      while (top.size() > 1 || (top.size() == 1 && !top.getFirst().isChild())) {
        top = writePages(top, /* wasCached= */ false);
      }
      // Skip an ID, so that even a step that writes no page yields a tree with a nextId of its own.
      return new PageTree(
          top.stream().findFirst().map(Cell::ref),
          batch.nextId() + 1,
          base.pageCount() + batch.addedPages());
    }

    /// The last change that [#run] merged.
    Cell lastChange() {
      return requireNonNull(lastChange);
    }

    /// Returns a page's cells with the changes that belong to it.
    ///
    /// @param end the lowest key of the next page on this level, or null if there is none
    private List<Cell> mergeInto(TreePage page, @Nullable Cell end) {
      List<Cell> cells = IntStream.range(0, page.cellCount()).mapToObj(page::cell).toList();
      return page.isLeaf() ? mergeRows(cells, end) : mergeChildren(cells, end);
    }

    private List<Cell> mergeChildren(List<Cell> children, @Nullable Cell end) {
      List<Cell> merged = new ArrayList<>(children.size() + 1);
      // Merged cells that are too few for a page, and are carried over to the next child.
      List<Cell> unwritten = new ArrayList<>();
      for (int i = 0; i < children.size(); i++) {
        Cell child = children.get(i);
        boolean isLast = i + 1 == children.size();
        Cell childEnd = isLast ? end : children.get(i + 1);
        if (unwritten.isEmpty() && !hasChangeBefore(childEnd)) {
          merged.add(child);
          continue;
        }
        boolean wasCached = batch.isCached(child.ref());
        unwritten.addAll(mergeInto(take(child.ref()), childEnd));
        if (isLast || TreePage.sizeOf(unwritten) >= pageBytes / 2) {
          merged.addAll(writePages(unwritten, wasCached));
          unwritten.clear();
        }
      }
      return merged;
    }

    private List<Cell> mergeRows(List<Cell> rows, @Nullable Cell end) {
      List<Cell> merged = new ArrayList<>(rows.size() + 1);
      int next = 0;
      while (hasChangeBefore(end)) {
        Cell change = requireNonNull(changes.next());
        while (next < rows.size() && rows.get(next).compareKeyTo(change) < 0) {
          merged.add(rows.get(next++));
        }
        if (next < rows.size() && rows.get(next).compareKeyTo(change) == 0) {
          Cell replaced = rows.get(next++);
          if (replaced.isOverflow()) {
            batch.drop(replaced.ref());
          }
        }
        if (!change.isRemoval()) {
          merged.add(storedFormOf(change));
        }
        lastChange = change;
        remainingBytes -= change.length();
      }
      merged.addAll(rows.subList(next, rows.size()));
      return merged;
    }

    /// Whether this step merges another change below the given key. Even a step whose first pages
    /// have used up its bytes merges one change, so that it makes progress.
    private boolean hasChangeBefore(@Nullable Cell end) {
      return (remainingBytes > 0 || lastChange == null)
          && changes.hasNext()
          && (end == null || requireNonNull(changes.peek()).compareKeyTo(end) < 0);
    }

    /// A large value gets a page of its own, which a change to a neighboring row need not copy.
    private Cell storedFormOf(Cell row) {
      if (row.valueLength() <= pageBytes / 2) {
        return row;
      }
      PageRef page = batch.write(row.inlineValue().toArray(), /* shouldCache= */ false);
      return Cell.overflow(row.key(), row.valueLength(), page);
    }

    /// Reads a page that is being replaced, and counts it toward the size of the step.
    private TreePage take(PageRef ref) {
      byte[] plaintext = batch.take(ref);
      remainingBytes -= plaintext.length;
      return new TreePage(plaintext);
    }

    /// Spreads cells evenly over pages of about the right size, and returns a cell for each page. A
    /// page gets at least two cells if there are that many, so each level is smaller than the last.
    ///
    /// @param wasCached whether readers were using the page that these replace
    private List<Cell> writePages(List<Cell> cells, boolean wasCached) {
      List<Cell> parents = new ArrayList<>();
      int unwrittenBytes = TreePage.sizeOf(cells);
      int from = 0;
      while (from < cells.size()) {
        int pagesLeft = Math.max(1, Math.round((float) unwrittenBytes / pageBytes));
        int share = unwrittenBytes / pagesLeft;
        int to = from;
        int bytes = 0;
        while (to < cells.size() && (bytes < share || to - from < 2)) {
          bytes += TreePage.sizeOf(cells.get(to++));
        }
        TreePage page = TreePage.of(cells.subList(from, to));
        PageRef ref = batch.write(page.bytes(), /* shouldCache= */ wasCached || !page.isLeaf());
        parents.add(Cell.child(cells.get(from).key(), ref));
        unwrittenBytes -= bytes;
        from = to;
      }
      return parents;
    }
  }
}
