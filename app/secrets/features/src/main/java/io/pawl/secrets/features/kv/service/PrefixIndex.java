// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Distinct items that each wait for a name with a certain prefix. Not thread-safe. */
final class PrefixIndex<T> {
  private final NavigableMap<String, Set<T>> byPrefix = new TreeMap<>();
  private final Map<T, String> byAge = new LinkedHashMap<>();

  void add(String prefix, T item) {
    byPrefix.computeIfAbsent(prefix, absent -> new HashSet<>()).add(item);
    byAge.put(item, prefix);
  }

  boolean isEmpty() {
    return byAge.isEmpty();
  }

  /** Removes the items whose prefix matches any of the names, without visiting all the others. */
  List<T> removeMatching(List<String> names) {
    List<T> matching = new ArrayList<>();
    Set<String> visited = new HashSet<>();
    for (String name : names) {
      String prefix = name;
      while (visited.add(prefix)) {
        matching.addAll(byPrefix.getOrDefault(prefix, Set.of()));
        // A key that is a shorter prefix of the name is also a prefix of the preceding key.
        prefix = Strings.commonPrefix(prefix, requireNonNullElse(byPrefix.lowerKey(prefix), ""));
      }
    }
    matching.forEach(this::remove);
    return matching;
  }

  /** Removes the items that were added first. */
  List<T> removeOldest(int limit) {
    List<T> oldest = byAge.keySet().stream().limit(limit).toList();
    oldest.forEach(this::remove);
    return oldest;
  }

  /** Removes the item, if it is present. */
  void remove(T item) {
    String prefix = byAge.remove(item);
    if (prefix == null) {
      return;
    }
    Set<T> items = requireNonNull(byPrefix.get(prefix));
    items.remove(item);
    if (items.isEmpty()) {
      byPrefix.remove(prefix);
    }
  }
}
