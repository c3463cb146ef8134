// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.transaction.TransactionLimits;

/// What the function of a transaction reads and writes. Its reads see one state of the database,
/// and the transaction's own writes. It must not be used after the function has returned.
///
/// A transaction that writes commits only if everything that it has read is unchanged: each row
/// that it has looked up, present or absent, and each range that it has scanned or counted. A page
/// covers its range only up to its last row.
///
/// A method throws a `Fault` with `TRANSACTION_TOO_LARGE` if it would exceed a limit, and with
/// `CODEC_FAILED` if a codec rejects its input. A function can catch the fault of a rejected key or
/// value, or of a write that no longer fits in the commit, and carry on. That write then has no
/// effect, and the others commit. A function cannot recover from having read too much: whatever it
/// does after that exception, none of its writes commit.
public interface Transaction extends View {
  /// The most bytes in a commit: the rows that the transaction writes, the keys that it looks up,
  /// and the bounds of its scans.
  int MAX_COMMIT_BYTES = TransactionLimits.MAX_COMMIT_BYTES;

  /// The limit for the stored rows that a transaction reads, counts, replaces or removes.
  int MAX_READ_BYTES = TransactionLimits.MAX_READ_BYTES;

  /// What each row, lookup and scan counts toward those limits, in addition to its length.
  int OVERHEAD_BYTES = TransactionLimits.OVERHEAD_BYTES;

  /// Adds or replaces a row. On its own, this never causes a conflict.
  <K, V> void put(Table<K, V> table, K key, V value);

  /// Removes a row without decoding it, and returns whether it existed. That counts as a lookup.
  @CanIgnoreReturnValue
  <K, V> boolean remove(Table<K, V> table, K key);
}
