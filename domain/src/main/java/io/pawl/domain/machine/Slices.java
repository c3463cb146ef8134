// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The slices of a catalog, through which one slice can consult others without depending on their
 * classes. The calling slice defines an interface, such as one for slices that store envelopes, and
 * looks up the slices that implement it. Thread-safe.
 */
public final class Slices {
  private final List<?> all;
  private final Collection<RefusalCode> refusals;
  private final NavigableMap<Bytes, TableSpec> tables;
  private final Map<Class<?>, List<?>> byRole = new ConcurrentHashMap<>();

  /**
   * Keeps live views of the refusals and tables. They are complete only after {@link Slice#declare}
   * has been called on every slice.
   */
  Slices(List<?> all, Collection<RefusalCode> refusals, NavigableMap<Bytes, TableSpec> tables) {
    this.all = List.copyOf(all);
    this.refusals = refusals;
    this.tables = tables;
  }

  /** The tables of all slices, in key order. */
  public List<TableSpec> tables() {
    return List.copyOf(tables.values());
  }

  /** The table that claims a row. */
  public Optional<TableSpec> tableOf(Bytes key) {
    return Optional.ofNullable(tables.floorEntry(key))
        .map(Map.Entry::getValue)
        .filter(table -> key.startsWith(table.prefix()));
  }

  /**
   * Rejects a row that belongs to none of these slices' tables. The store would not know to encrypt
   * the key of such a row. Nor would any slice count its ciphertext, so the storage key that it
   * needs could be retired, and the row would be lost.
   *
   * @throws Fault {@code TABLE_UNKNOWN}
   */
  public void requireTableOf(Bytes key) {
    if (tableOf(key).isEmpty()) {
      // Quote no part of the key. It may be secret, and the length of an unknown table's prefix is
      // unknown too.
      throw CoreError.TABLE_UNKNOWN.fault("A row belongs to no table that this node supports.");
    }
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
