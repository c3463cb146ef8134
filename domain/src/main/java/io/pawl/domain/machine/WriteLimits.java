// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/// What a command may write, so that every member can apply it. These limits apply to the state
/// machine's rows. A storage engine has limits of its own, because the library gives it encrypted
/// pages instead of those rows.
///
/// The limits determine which commands are refused, and all members must agree on that, so changing
/// a limit needs a new cluster version.
public final class WriteLimits {
  /// The length of the longest key. A key must not be empty.
  public static final int MAX_KEY_BYTES = 960;

  /// The length of the largest row, which is enough for a full key ring.
  public static final int MAX_ROW_BYTES = 17_000_000;

  /// The total [size][#sizeOf] of a command's changes.
  public static final int MAX_TOTAL_BYTES = 120 << 20;

  /// The number of rows that a command changes. Each needs heap, even if it is empty.
  public static final int MAX_CHANGES = 400_000;

  private static final int OVERHEAD_BYTES = 128;

  private WriteLimits() {}

  /// The size of a change. It includes a fixed overhead, so that an empty row counts too.
  public static long sizeOf(Bytes key, Optional<Bytes> row) {
    return (long) OVERHEAD_BYTES + key.length() + row.orElse(Bytes.EMPTY).length();
  }

  /// Returns the refusal for a change that exceeds a limit. A removal passes this check, whatever
  /// the length of its key.
  static Optional<Refusal> check(Bytes key, Optional<Bytes> row) {
    if (row.isPresent() && (key.isEmpty() || key.length() > MAX_KEY_BYTES)) {
      return Optional.of(Refusal.of(RefusalCode.ROW_KEY_LENGTH, key.length(), MAX_KEY_BYTES));
    }
    if (row.isPresent() && row.get().length() > MAX_ROW_BYTES) {
      return Optional.of(Refusal.of(RefusalCode.ROW_TOO_LARGE, row.get().length(), MAX_ROW_BYTES));
    }
    return Optional.empty();
  }

  /// Returns the refusal for changes that are too many, or too large together.
  static Optional<Refusal> checkTotal(int changes, long bytes) {
    return changes > MAX_CHANGES || bytes > MAX_TOTAL_BYTES
        ? Optional.of(Refusal.of(RefusalCode.CHANGES_TOO_LARGE, MAX_CHANGES, MAX_TOTAL_BYTES))
        : Optional.empty();
  }
}
