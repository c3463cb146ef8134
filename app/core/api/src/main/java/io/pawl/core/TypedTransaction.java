// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.replica.database.Run;
import io.pawl.domain.row.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Applies the codecs of tables to a run, which knows only bytes. Thread-safe. It runs one codec at
 * a time, so that a parallel stream cannot hold many encoded values that the run has not counted.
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
    // A row that its own codecs reject must not replace a readable one.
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
