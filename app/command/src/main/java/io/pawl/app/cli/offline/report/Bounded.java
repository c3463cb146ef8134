// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import com.google.common.base.Joiner;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/// A list that may have been cut short.
///
/// @param omitted how many items were left out
public record Bounded<T>(List<T> items, long omitted) {
  public Bounded {
    items = List.copyOf(items);
  }

  /// Keeps the first items of a collection.
  public static <T> Bounded<T> of(Collection<T> all, int limit) {
    return new Bounded<>(all.stream().limit(limit).toList(), Math.max(0, all.size() - limit));
  }

  public <R> Bounded<R> map(Function<T, R> function) {
    return new Bounded<>(items.stream().map(function).toList(), omitted);
  }

  public boolean isEmpty() {
    return items.isEmpty() && omitted == 0;
  }

  /// Lists the items for use in a sentence, as in `a, b and 3 more`.
  String inWords() {
    String more = omitted == 0 ? "" : " and %s more".formatted(omitted);
    return isEmpty() ? "none" : Joiner.on(", ").join(items) + more;
  }
}
