// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a slice consult others without naming them. It declares an interface, such as one for slices
 * that store envelopes, and asks here for the slices that implement it. Thread-safe.
 */
public final class Slices {
  private final List<?> all;
  private final Map<Class<?>, List<?>> byRole = new ConcurrentHashMap<>();

  Slices(List<?> all) {
    this.all = List.copyOf(all);
  }

  /** The slices that implement an interface, in the order of the {@link Catalog}. */
  @SuppressWarnings("unchecked") // Each list holds only instances of its key.
  public <T> List<T> implementing(Class<T> role) {
    return (List<T>)
        byRole.computeIfAbsent(role, key -> all.stream().filter(key::isInstance).toList());
  }
}
