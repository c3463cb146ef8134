// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.Bounded;
import java.util.Collections;
import java.util.Comparator;
import java.util.PriorityQueue;

/// Keeps the items of a sequence that sort first, and counts the others.
final class Top<T> {
  private final int limit;
  private final Comparator<? super T> order;

  /// Its head is the item that sorts last.
  private final PriorityQueue<T> kept;

  private long omitted;

  Top(int limit, Comparator<? super T> order) {
    this.limit = limit;
    this.order = order;
    this.kept = new PriorityQueue<>(Collections.reverseOrder(order));
  }

  void add(T item) {
    kept.add(item);
    if (kept.size() > limit) {
      kept.remove();
      omitted++;
    }
  }

  Bounded<T> toBounded() {
    return new Bounded<>(kept.stream().sorted(order).toList(), omitted);
  }
}
