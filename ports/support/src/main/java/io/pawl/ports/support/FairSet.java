// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.Optional;

/// A bounded set whose elements have owners. When it overflows, it evicts the oldest element of the
/// owner that has the most, so an owner that floods the set soon displaces only its own elements.
/// Every operation takes constant time. Thread-safe.
public final class FairSet<K, E> {
  private final int capacity;

  /// Each owner's elements, oldest first.
  private final SetMultimap<K, E> elements = LinkedHashMultimap.create();

  /// The owners, by how many elements they have.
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
    K largestOwner = ownersByCount.get(highestCount).iterator().next();
    E oldest = elements.get(largestOwner).iterator().next();
    remove(largestOwner, oldest);
    return Optional.of(oldest);
  }

  public synchronized void remove(K owner, E element) {
    if (elements.remove(owner, element)) {
      recount(owner, -1);
    }
  }

  /// Files an owner under its new count, which has changed by 1 or -1. If that leaves no owner with
  /// the highest count, this owner has the new highest one, so no search is needed.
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
