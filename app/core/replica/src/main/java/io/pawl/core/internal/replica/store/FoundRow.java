// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.core.internal.replica.store.PageTree.PageSource;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import io.pawl.domain.wire.Bytes;
import java.util.Arrays;

/// A row that a read has found. Its value is copied or loaded only when it is asked for.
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

  /// Call this while the [ReadView] is open.
  public Bytes value() {
    return Bytes.wrap(
        cell.isOverflow()
            ? Arrays.copyOf(pages.read(cell.ref()), cell.valueLength())
            : cell.inlineValue());
  }
}
