// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets a slice consult others without naming them. It declares an interface, such as one for slices
 * that store envelopes, and asks here for the slices that implement it. Thread-safe.
 */
public final class Slices {
  private final List<?> all;
  private final Collection<RefusalCode> refusals;
  private final NavigableMap<Bytes, Table> tables;
  private final ClusterVersion supportedVersion;
  private final Map<Class<?>, List<?>> byRole = new ConcurrentHashMap<>();

  /** Takes views of the refusals and tables, which are complete once all slices have declared. */
  Slices(
      List<?> all,
      Collection<RefusalCode> refusals,
      NavigableMap<Bytes, Table> tables,
      ClusterVersion supportedVersion) {
    this.all = List.copyOf(all);
    this.refusals = refusals;
    this.tables = tables;
    this.supportedVersion = supportedVersion;
  }

  /**
   * See {@link Catalog#supportedVersion}. It differs between members, so no decision may use it.
   */
  public ClusterVersion supportedVersion() {
    return supportedVersion;
  }

  /** The tables of all slices, in key order. */
  public List<Table> tables() {
    return List.copyOf(tables.values());
  }

  /** The table that claims a row. */
  public Optional<Table> tableOf(Bytes key) {
    return Optional.ofNullable(tables.floorEntry(key))
        .map(Map.Entry::getValue)
        .filter(table -> key.startsWith(table.prefix()));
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
