// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.RefusalCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets a slice consult others without naming them. It declares an interface, such as one for slices
 * that store envelopes, and asks here for the slices that implement it. Thread-safe.
 */
public final class Slices {
  private final List<?> all;
  private final Collection<RefusalCode> refusals;
  private final Map<Class<?>, List<?>> byRole = new ConcurrentHashMap<>();

  /** Takes a view of the refusals, which is complete once every slice has declared its own. */
  Slices(List<?> all, Collection<RefusalCode> refusals) {
    this.all = List.copyOf(all);
    this.refusals = refusals;
  }

  Stream<RefusalCode> refusals() {
    return refusals.stream();
  }

  /** The slices that implement an interface, in the order of the {@link Catalog}. */
  @SuppressWarnings("unchecked") // Each list holds only instances of its key.
  public <T> List<T> implementing(Class<T> role) {
    return (List<T>)
        byRole.computeIfAbsent(role, key -> all.stream().filter(key::isInstance).toList());
  }
}
