// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Adds the writes to a [TypedView]. Thread-safe.
///
/// A stream sees the transaction's own writes. If the function moved a row ahead of the stream, it
/// would process that row twice. This class therefore numbers the streams, and fails one that
/// reaches a row that was put after the stream was created.
final class TypedTransaction extends TypedView implements Transaction {
  /// Also the number of the latest stream, because they are numbered from 1.
  private int streamsCreated;

  /// For each key that was put after a stream had been created, the number of the latest stream at
  /// that time. That stream and all earlier ones are older than the row.
  private final Map<Bytes, Integer> latestStreamAtPut = new HashMap<>();

  TypedTransaction(Run run) {
    super(run);
  }

  /// Adapts the function of an application's transaction.
  static <T> Run.Function<T> adapt(CheckedFunction<Transaction, T, ?> function) {
    requireNonNull(function);
    return run -> function.apply(new TypedTransaction(run));
  }

  @Override
  public <K, V> void put(Table<K, V> table, K key, V value) {
    perform(() -> putRow(table, key, value));
  }

  private <K, V> void putRow(Table<K, V> table, K key, V value) {
    Bytes storedKey = table.encodeKey(key);
    Bytes plaintext = table.encodeValue(value);
    run.observer().onWrite(storedKey, table.decoder());
    // Check that the new row decodes, so that an unreadable row never replaces a readable one.
    run.put(storedKey, plaintext, () -> table.decode(storedKey, plaintext));
    if (streamsCreated > 0) {
      latestStreamAtPut.put(storedKey, streamsCreated);
    }
  }

  @Override
  public synchronized <K, V> Stream<Row<K, V>> stream(Table<K, V> table, KeyRange<K> range) {
    int streamNumber = ++streamsCreated;
    return super.stream(table, range)
        .peek(row -> perform(() -> requireRowPredates(streamNumber, table, row.key())));
  }

  private <K> void requireRowPredates(int streamNumber, Table<K, ?> table, K key) {
    checkState(
        latestStreamAtPut.getOrDefault(table.encodeKey(key), 0) < streamNumber,
        "A stream of table %s has reached a row that was put while it was open. Collect the rows with toList() before you put any, or end the KeyRange before the rows that you put.",
        table);
  }

  @Override
  public <K, V> boolean remove(Table<K, V> table, K key) {
    return perform(() -> table.encodeKeyIfValid(key).map(it -> removeRow(table, it)).orElse(false));
  }

  private boolean removeRow(Table<?, ?> table, Bytes storedKey) {
    run.observer().onWrite(storedKey, table.decoder());
    return run.remove(storedKey);
  }
}
