// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The source of [View#stream]. It never reads ahead, so it holds no row in memory, and a
/// transaction conflicts only on the rows that it has consumed.
final class RowCursor<K, V> extends Spliterators.AbstractSpliterator<Row<K, V>> {
  private final Function<KeyRange<K>, Page<K, V>> firstRowOf;
  private Optional<KeyRange<K>> rest;

  RowCursor(KeyRange<K> range, Function<KeyRange<K>, Page<K, V>> firstRowOf) {
    super(Long.MAX_VALUE, ORDERED | NONNULL);
    this.firstRowOf = firstRowOf;
    this.rest = Optional.of(range);
  }

  @Override
  public boolean tryAdvance(Consumer<? super Row<K, V>> action) {
    if (rest.isEmpty()) {
      return false;
    }
    Page<K, V> page = firstRowOf.apply(rest.get());
    rest = page.next();
    page.rows().forEach(action);
    return !page.rows().isEmpty();
  }

  /// Never splits, because a parallel stream would buffer thousands of rows for each thread.
  @Override
  public @Nullable Spliterator<Row<K, V>> trySplit() {
    return null;
  }
}
