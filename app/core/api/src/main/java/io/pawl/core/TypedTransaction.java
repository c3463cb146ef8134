// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Adds the writes to a {@link TypedView}. Thread-safe. */
final class TypedTransaction extends TypedView implements Transaction {
  /** For each key, the number of streams that existed at its last put. Omits the zeros. */
  private final Map<Bytes, Integer> streamsBeforePut = new HashMap<>();

  private int streams;

  TypedTransaction(Run run) {
    super(run);
  }

  @Override
  public synchronized <K, V> void put(Table<K, V> table, K key, V value) {
    Bytes storedKey = table.encodeKey(key);
    Bytes plaintext = table.encodeValue(value);
    // Check that the new row decodes, so that an unreadable row never replaces a readable one.
    run.put(storedKey, plaintext, () -> table.decode(storedKey, plaintext));
    if (streams > 0) {
      streamsBeforePut.put(storedKey, streams);
    }
  }

  @Override
  public synchronized <K, V> Stream<Row<K, V>> stream(Table<K, V> table, KeyRange<K> range) {
    int stream = ++streams;
    return super.stream(table, range).peek(row -> requireOlderThan(stream, table, row.key()));
  }

  private synchronized <K> void requireOlderThan(int stream, Table<K, ?> table, K key) {
    checkState(
        streamsBeforePut.getOrDefault(table.encodeKey(key), 0) < stream,
        "A stream of table %s has reached a row that was put while it was open. Collect the rows with toList() before you move or add any.",
        table);
  }

  @Override
  public synchronized <K, V> boolean remove(Table<K, V> table, K key) {
    return table.encodeKeyIfValid(key).map(run::remove).orElse(false);
  }
}
