// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.Optional;

/// A bounded set whose elements have owners. When it overflows, it evicts the oldest element of the
/// owner that has the most. Every operation takes constant time. Thread-safe.
public final class FairSet<K, E> {
  private final int capacity;
  private final SetMultimap<K, E> elements = LinkedHashMultimap.create();
  private final SetMultimap<Integer, K> ownersByCount = LinkedHashMultimap.create();
  private int highestCount;

  public FairSet(int capacity) {
    this.capacity = capacity;
  }

  /// Adds an element, and returns the one that was evicted to make room for it.
  public synchronized Optional<E> add(K owner, E element) {
    if (elements.put(owner, element)) {
      recount(owner, 1);
    }
    if (elements.size() <= capacity) {
      return Optional.empty();
    }
    K largest = ownersByCount.get(highestCount).iterator().next();
    E oldest = elements.get(largest).iterator().next();
    remove(largest, oldest);
    return Optional.of(oldest);
  }

  public synchronized void remove(K owner, E element) {
    if (elements.remove(owner, element)) {
      recount(owner, -1);
    }
  }

  /// A count changes by one at a time, so the highest count is found without a search.
  private void recount(K owner, int change) {
    int count = elements.get(owner).size();
    ownersByCount.remove(count - change, owner);
    if (count > 0) {
      ownersByCount.put(count, owner);
    }
    if (count > highestCount || !ownersByCount.containsKey(highestCount)) {
      highestCount = count;
    }
  }
}
