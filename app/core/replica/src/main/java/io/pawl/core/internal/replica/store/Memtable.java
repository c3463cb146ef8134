// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.AbstractIterator;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Changes that are not in a page yet, in key order. It is a persistent AVL tree: an update copies
/// the path to its key and shares the rest, so a reader keeps its state by keeping the root.
///
/// A change is a [Cell] in an array of its own. That is compact, and the more changes fit, the
/// fewer times each page is rewritten.
final class Memtable {
  static final Memtable EMPTY = new Memtable();

  /// The heap that a change takes besides its cell: a node, and the header of an array.
  private static final int OVERHEAD_BYTES = 60;

  private final Memtable left;
  private final byte[] change;
  private final Memtable right;
  private final int height;
  private final int size;
  private final int heapBytes;

  /// Creates the empty tree. It is its own two subtrees, so that no field is ever null.
  private Memtable() {
    this.left = this;
    this.change = new byte[0];
    this.right = this;
    this.height = 0;
    this.size = 0;
    this.heapBytes = 0;
  }

  private Memtable(Memtable left, byte[] change, Memtable right) {
    this.left = left;
    this.change = change;
    this.right = right;
    this.height = 1 + Math.max(left.height, right.height);
    this.size = left.size + 1 + right.size;
    this.heapBytes = left.heapBytes + OVERHEAD_BYTES + change.length + right.heapBytes;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /// The number of changed keys.
  int size() {
    return size;
  }

  int heapBytes() {
    return heapBytes;
  }

  private Cell cell() {
    return Cell.filling(change);
  }

  Optional<Cell> find(byte[] key) {
    Memtable node = this;
    while (!node.isEmpty()) {
      int order = node.cell().compareKeyTo(key);
      if (order == 0) {
        return Optional.of(node.cell());
      }
      node = order > 0 ? node.left : node.right;
    }
    return Optional.empty();
  }

  /// Returns this memtable with another change, which replaces any earlier one to its key.
  ///
  /// @param added must fill its array
  Memtable with(Cell added) {
    int order = isEmpty() ? 0 : added.compareKeyTo(cell());
    if (order == 0) {
      return new Memtable(left, added.array(), right);
    }
    return order < 0
        ? balanced(left.with(added), change, right)
        : balanced(left, change, right.with(added));
  }

  /// Joins two subtrees whose heights differ by at most two, with a single or a double rotation.
  private static Memtable balanced(Memtable left, byte[] change, Memtable right) {
    if (left.height > right.height + 1) {
      Memtable inner = left.right;
      return left.left.height >= inner.height
          ? new Memtable(left.left, left.change, new Memtable(inner, change, right))
          : new Memtable(
              new Memtable(left.left, left.change, inner.left),
              inner.change,
              new Memtable(inner.right, change, right));
    }
    if (right.height > left.height + 1) {
      Memtable inner = right.left;
      return right.right.height >= inner.height
          ? new Memtable(new Memtable(left, change, inner), right.change, right.right)
          : new Memtable(
              new Memtable(left, change, inner.left),
              inner.change,
              new Memtable(inner.right, right.change, right.right));
    }
    return new Memtable(left, change, right);
  }

  /// Returns the changes after a given one. The result is no taller than this tree, but is not
  /// rebalanced, so nothing may be added to it.
  Memtable after(Cell last) {
    if (isEmpty()) {
      return this;
    }
    return last.compareKeyTo(cell()) < 0
        ? new Memtable(left.after(last), change, right)
        : right.after(last);
  }

  /// Ascends from `start` inclusive, or descends from `start` exclusive.
  Iterator<Cell> scan(byte[] start, Direction direction) {
    boolean ascends = direction == Direction.ASCENDING;
    // The next nodes to return, nearest first. The subtree beyond each one is visited after it.
    Deque<Memtable> unvisited = new ArrayDeque<>();
    for (Memtable node = this; !node.isEmpty(); ) {
      boolean isBelowStart = node.cell().compareKeyTo(start) < 0;
      boolean isInScan = ascends ? !isBelowStart : isBelowStart;
      if (isInScan) {
        unvisited.push(node);
      }
      node = isBelowStart ? node.right : node.left;
    }
    return new AbstractIterator<>() {
      @Override
      protected @Nullable Cell computeNext() {
        if (unvisited.isEmpty()) {
          return endOfData();
        }
        Memtable found = unvisited.pop();
        Memtable node = ascends ? found.right : found.left;
        while (!node.isEmpty()) {
          unvisited.push(node);
          node = ascends ? node.left : node.right;
        }
        return found.cell();
      }
    };
  }
}
