// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

/// The limits that keep a commit within one log entry, and bound the work of applying it.
public final class TransactionLimits {
  /// The most bytes in a commit: the rows that the transaction writes, the keys that it looks up,
  /// and the bounds of its scans.
  public static final int MAX_COMMIT_BYTES = 4_000_000;

  /// The most bytes of stored rows that a transaction may read, replace or remove.
  public static final int MAX_READ_BYTES = 8_000_000;

  /// What each row, lookup and scan counts toward those limits, in addition to its length.
  public static final int OVERHEAD_BYTES = 128;

  private TransactionLimits() {}
}
