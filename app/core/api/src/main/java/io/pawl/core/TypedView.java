// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Implements a view by applying the tables' codecs to a `Run`, which works only with bytes.
/// Thread-safe.
///
/// Every operation holds this object's lock, so only one codec runs at a time. Without the lock, a
/// parallel stream could hold many encoded values that have not yet been counted toward the memory
/// limit.
sealed class TypedView implements View permits TypedTransaction {
  final Run run;

  TypedView(Run run) {
    this.run = run;
  }

  /// Adapts an application's function that only reads.
  static <T> Run.Function<T> adaptQuery(CheckedFunction<View, T, ?> function) {
    requireNonNull(function);
    return run -> function.apply(new TypedView(run));
  }

  /// Performs one operation of the application's function, such as a lookup. An exception that is
  /// not a [Fault] means that the function has misused the API, which fails the run even if the
  /// function catches it. Faults just pass, because the run knows which of them are recoverable.
  final synchronized <T> T perform(Supplier<T> operation) {
    try {
      return operation.get();
    } catch (Fault fault) {
      throw fault;
    } catch (RuntimeException mistake) {
      run.recordMistake(mistake);
      throw mistake;
    }
  }

  final void perform(Runnable operation) {
    perform(() -> {
      operation.run();
      return true; // Any result will do.
    });
  }

  @Override
  public <K, V> Optional<V> get(Table<K, V> table, K key) {
    return perform(() -> table.encodeKeyIfValid(key).flatMap(run::get).map(table::decodeValue));
  }

  @Override
  public <K, V> Page<K, V> scan(Table<K, V> table, KeyRange<K> range, int limit) {
    return perform(() -> readPage(table, range, limit));
  }

  private <K, V> Page<K, V> readPage(Table<K, V> table, KeyRange<K> range, int limit) {
    checkArgument(limit > 0, "The limit of a scan must be at least 1, not %s.", limit);
    Range<Bytes> keys = table.keysOf(range);
    Direction direction = range.direction();
    NavigableMap<Bytes, Bytes> plaintexts = run.scan(keys, direction, limit);

    List<Row<K, V>> rows =
        plaintexts.entrySet().stream().map(it -> table.decode(it.getKey(), it.getValue())).toList();
    if (rows.size() < limit) {
      return new Page<>(rows, Optional.empty());
    }
    Range<Bytes> rest = direction.remaining(plaintexts.lastKey(), keys);
    return new Page<>(rows, Optional.of(table.rangeOf(rest, direction)));
  }

  @Override
  public <K, V> Stream<Row<K, V>> stream(Table<K, V> table, KeyRange<K> range) {
    return perform(() -> View.super.stream(table, range));
  }

  @Override
  public <K, V> long count(Table<K, V> table, KeyRange<K> range) {
    return perform(() -> run.count(table.keysOf(range)));
  }
}
