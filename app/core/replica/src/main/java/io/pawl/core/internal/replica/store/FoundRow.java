// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.core.internal.replica.store.PageTree.PageSource;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.Bytes;

/// A row that a read has found. A large value is loaded only when it is asked for.
public final class FoundRow {
  private final Bytes key;
  private final Cell cell;
  private final PageSource pages;

  FoundRow(Bytes key, Cell cell, PageSource pages) {
    this.key = key;
    this.cell = cell;
    this.pages = pages;
  }

  FoundRow(Cell cell, PageSource pages) {
    this(Bytes.wrap(cell.key()), cell, pages);
  }

  public Bytes key() {
    return key;
  }

  public int valueLength() {
    return cell.valueLength();
  }

  /// Call this while the [ReadView] is open. The result keeps its page in the heap.
  public Bytes value() {
    return cell.isOverflow()
        ? ByteViews.of(pages.read(cell.ref()), 0, cell.valueLength())
        : cell.inlineValue();
  }
}
