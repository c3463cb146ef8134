// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// One unchanging state of the database, as a function reads it. It must not be used after the
/// function has returned.
///
/// A method throws a `Fault` with `CODEC_FAILED` if a codec rejects its input. In a read or a
/// watch, a scan throws `TRANSACTION_TOO_LARGE` if it would return more than
/// [Transaction#MAX_READ_BYTES]. A function can catch these and carry on. After any other exception
/// of a method, whatever the function returns is discarded. A [Transaction] has further limits.
public interface View {
  /// Looks up a row. No row has a key that is longer than [Table#MAX_KEY_BYTES].
  <K, V> Optional<V> get(Table<K, V> table, K key);

  /// Reads the first rows of a range, in the range's order.
  ///
  /// @param limit the number of rows in a full page, at least 1
  <K, V> Page<K, V> scan(Table<K, V> table, KeyRange<K> range, int limit);

  /// Reads all rows of a range, which must fit in [Transaction#MAX_READ_BYTES]. For a range that
  /// can grow, use [#stream].
  default <K, V> List<Row<K, V>> scan(Table<K, V> table, KeyRange<K> range) {
    return scan(table, range, Integer.MAX_VALUE).rows();
  }

  /// Reads a range lazily, in the range's order. The stream loads one row at a time, so in a read
  /// or a watch, the range can have any size. Consume the stream before the function returns. It
  /// need not be closed.
  ///
  /// In a transaction, the rows that the stream has loaded count toward the limits. The function
  /// may replace the current row, and remove any row. If the stream reaches a row that was put
  /// after the stream was created, it throws [IllegalStateException], because a row that has moved
  /// would be processed twice. That happens before `takeWhile` or `filter` sees the row, so give
  /// the range an end instead.
  ///
  /// The JDK buffers rows for some operations, such as `sorted`, or `iterator` after `flatMap`.
  default <K, V> Stream<Row<K, V>> stream(Table<K, V> table, KeyRange<K> range) {
    return StreamSupport.stream(
        new RowCursor<>(range, rest -> scan(table, rest, 1)), /* parallel= */ false);
  }

  /// Counts the rows of a range without decoding them. Its time grows with their number. In a
  /// transaction, it counts toward the limits like a scan.
  <K, V> long count(Table<K, V> table, KeyRange<K> range);
}
