// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.database;

/** Keep a commit within one log entry, and bound the work of applying it. */
public final class TransactionLimits {
  /** For the rows that a transaction writes, plus the keys that it looks up or scans between. */
  public static final int MAX_COMMIT_BYTES = 4_000_000;

  /** For the stored rows that a transaction reads, replaces or removes. */
  public static final int MAX_READ_BYTES = 8_000_000;

  /** What each row, lookup and scan counts toward those limits, in addition to its length. */
  public static final int OVERHEAD_BYTES = 128;

  private TransactionLimits() {}
}
