// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What one run of a function has read and written so far. Not thread-safe.
sealed interface RunRecord permits ReadSet, ReadWriteSet {

  void addLookup(Bytes key, Optional<Bytes> row);

  /// Visits the rows of a range until the visitor returns false, and records the part of the range
  /// that this has covered. The run's own writes count as rows.
  void scan(Readers.Reader reader, Range<Bytes> range, Direction direction, Visitor visitor);

  /// Receives the rows of a scan.
  interface Visitor {
    /// Returns whether the scan continues.
    ///
    /// @param value loads the row's value
    boolean visit(Bytes key, Supplier<Bytes> value);
  }

  /// The value to write for each key, or `Optional.empty()` to remove the row.
  Map<Bytes, Optional<Bytes>> writes();

  /// Covers at least the keys that have been read.
  Stream<Range<Bytes>> keysRead();
}
