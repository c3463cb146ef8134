// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Consecutive rows of a table. Tables are only listed in pages, so that neither the size of a
 * result nor the work to produce it grows with what clients have stored.
 *
 * @param hasMore whether rows follow the last item. Only this marks the end of a listing: a page
 *     can be short because its rows are large
 */
public record StatePage<T>(List<T> items, boolean hasMore) {
  public static final int MAX_ITEMS = 1000;

  /**
   * A page ends once its keys and rows total this many bytes. The last row may take the total
   * beyond that.
   */
  public static final int MAX_BYTES = 128 << 10;

  /** The cursor of the last item, unless this is the last page. */
  public <C> Optional<C> next(Function<T, C> cursor) {
    return hasMore ? Optional.of(cursor.apply(Iterables.getLast(items))) : Optional.empty();
  }

  /** Reads a table lazily, given a function that returns the page after an item. */
  public static <T> Stream<List<T>> all(Function<Optional<T>, StatePage<T>> after) {
    return Stream.iterate(
        after.apply(Optional.empty()).items(),
        items -> !items.isEmpty(),
        items -> after.apply(Optional.of(items.get(items.size() - 1))).items());
  }
}
