// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Tracks what a [Run], which is one execution of a transaction's function, has read and written. A
/// commit needs the reads to detect conflicts, and a watch needs them to know when to run again.
///
/// The tracker also performs the scans, because only a scan knows how far it got. Not thread-safe.
sealed interface AccessTracker permits ReadSet, ReadWriteSet {

  /// Records that the run read a single key, and the value that it found, if any.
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
