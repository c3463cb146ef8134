// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// Summarizes a sequence of unknown length in a limited number of buckets. All but the last bucket
/// hold the same number of items. That number starts at 1, and doubles whenever the buckets run
/// out, because neighboring buckets are then merged in pairs.
final class Buckets<T> {
  private final int limit;
  private final BinaryOperator<T> merge;
  private List<T> buckets = new ArrayList<>();
  private long itemsPerBucket = 1;
  private long items;

  /// @param limit an even number
  /// @param merge combines a summary with that of the items which follow
  Buckets(int limit, BinaryOperator<T> merge) {
    checkArgument(limit > 0 && limit % 2 == 0, "Invalid limit %s.", limit);
    this.limit = limit;
    this.merge = merge;
  }

  void add(T item) {
    if (items == limit * itemsPerBucket) {
      mergePairs();
    }
    boolean startsBucket = items % itemsPerBucket == 0;
    buckets.add(startsBucket ? item : merge.apply(buckets.removeLast(), item));
    items++;
  }

  private void mergePairs() {
    List<T> merged = new ArrayList<>();
    for (int i = 0; i < limit; i += 2) {
      merged.add(merge.apply(buckets.get(i), buckets.get(i + 1)));
    }
    buckets = merged;
    itemsPerBucket *= 2;
  }

  long itemCount() {
    return items;
  }

  List<T> toList() {
    return List.copyOf(buckets);
  }

  /// Returns the distinct elements of two lists, in order and up to a limit, for use in a merge.
  static <E> List<E> union(List<E> first, List<E> second, int limit) {
    return Stream.concat(first.stream(), second.stream()).distinct().limit(limit).toList();
  }
}
