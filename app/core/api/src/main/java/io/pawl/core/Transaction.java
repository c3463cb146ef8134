// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.transaction.TransactionLimits;
import java.util.List;
import java.util.Optional;

/**
 * What the function of a transaction reads and writes. Its reads see one state of the database, and
 * the transaction's own writes. It must not be used after the function has returned.
 *
 * <p>A method throws a {@code Fault} with {@code TRANSACTION_TOO_LARGE} if it would exceed a limit,
 * and with {@code CODEC_FAILED} if a codec rejects its input. A function can catch the fault of a
 * rejected key or value, and carry on. It cannot recover from a conflict, or from having read too
 * much: whatever it does after that exception, none of its writes commit.
 */
public interface Transaction {
  /**
   * The most bytes in a commit: the rows that the transaction writes, the keys that it looks up,
   * and the bounds of its scans.
   */
  int MAX_COMMIT_BYTES = TransactionLimits.MAX_COMMIT_BYTES;

  /** The limit for the stored rows that a transaction reads, replaces or removes. */
  int MAX_READ_BYTES = TransactionLimits.MAX_READ_BYTES;

  /** What each row, lookup and scan counts toward those limits, in addition to its length. */
  int OVERHEAD_BYTES = TransactionLimits.OVERHEAD_BYTES;

  /** The function of a transaction that has a result. */
  @FunctionalInterface
  interface Function<T> {
    T apply(Transaction tx) throws Exception;
  }

  /** The function of a transaction that has no result. */
  @FunctionalInterface
  interface Action {
    void run(Transaction tx) throws Exception;
  }

  /** Looks up a row. The transaction commits only if the row is unchanged, or still absent. */
  <K, V> Optional<V> get(Table<K, V> table, K key);

  /** Adds or replaces a row. On its own, this never causes a conflict. */
  <K, V> void put(Table<K, V> table, K key, V value);

  /** Removes a row without decoding it, and returns whether it existed. That counts as a lookup. */
  @CanIgnoreReturnValue
  <K, V> boolean remove(Table<K, V> table, K key);

  /**
   * Reads the first rows of a range. The transaction commits only if no row has been added,
   * replaced or removed in the part of the range that the page covers.
   *
   * @param limit the number of rows in a full page, at least 1
   */
  <K, V> Page<K, V> scan(Table<K, V> table, KeyRange<K> range, int limit);

  /** Reads all rows of a range, which must fit in {@link #MAX_READ_BYTES}. */
  default <K, V> List<Row<K, V>> scan(Table<K, V> table, KeyRange<K> range) {
    return scan(table, range, Integer.MAX_VALUE).rows();
  }
}
