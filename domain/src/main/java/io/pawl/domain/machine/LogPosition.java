// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Comparator;

/// The term and index of an entry in the replicated log.
public record LogPosition(long term, long index) {

  /// Orders logs by their last entry, as Raft does in an election: by term, and then by index.
  public static final Comparator<LogPosition> BY_RECENCY =
      Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

  public LogPosition {
    checkArgument(term >= 0 && index >= 0, "Negative log position (%s, %s).", term, index);
  }

  /// Compares two positions in the same log, where the index alone decides.
  public boolean isAfter(LogPosition other) {
    return index > other.index;
  }

  /// Returns `TERM/INDEX`, the form in which operators compare logs.
  public String toShortString() {
    return term + "/" + index;
  }

  @Override
  public String toString() {
    return "(term %s, index %s)".formatted(term, index);
  }
}
