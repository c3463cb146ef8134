// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Implements a transaction by applying the tables' codecs to a {@code Run}, which works only with
 * bytes. Thread-safe.
 *
 * <p>Only one codec runs at a time. Otherwise, a parallel stream could hold many encoded values
 * that have not yet been counted toward the memory limit.
 */
final class TypedTransaction implements Transaction {
  private final Run run;

  TypedTransaction(Run run) {
    this.run = run;
  }

  @Override
  public synchronized <K, V> Optional<V> get(Table<K, V> table, K key) {
    return run.get(table.encodeKey(key)).map(table::decodeValue);
  }

  @Override
  public synchronized <K, V> void put(Table<K, V> table, K key, V value) {
    Bytes storedKey = table.encodeKey(key);
    Bytes plaintext = table.encodeValue(value);
    // Check that the new row decodes, so that an unreadable row never replaces a readable one.
    run.put(storedKey, plaintext, () -> table.decode(storedKey, plaintext));
  }

  @Override
  public synchronized <K, V> boolean remove(Table<K, V> table, K key) {
    return run.remove(table.encodeKey(key));
  }

  @Override
  public synchronized <K, V> Page<K, V> scan(Table<K, V> table, KeyRange<K> range, int limit) {
    checkArgument(limit > 0, "The limit of a scan must be at least 1, not %s.", limit);
    KeyRange.Bounds bounds = table.boundsOf(range);
    SortedMap<Bytes, Bytes> plaintexts = run.scan(bounds.from(), bounds.to(), limit);

    List<Row<K, V>> rows =
        plaintexts.entrySet().stream().map(it -> table.decode(it.getKey(), it.getValue())).toList();
    if (rows.size() < limit) {
      return new Page<>(rows, Optional.empty());
    }
    KeyRange.Bounds rest = bounds.notBefore(Rows.successor(plaintexts.lastKey()));
    return new Page<>(rows, Optional.of(table.rangeOf(rest)));
  }
}
