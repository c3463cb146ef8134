// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What one run of a function has read and written so far. Not thread-safe. */
sealed interface RunRecord permits ReadSet, ReadWriteSet {

  void addLookup(Bytes key, Optional<Bytes> row);

  /**
   * Returns the key of the first row that a scan of the range visits, and records the part of the
   * range that this has covered. The run's own writes count as rows.
   */
  Optional<Bytes> firstKey(RowHistory.Reader reader, Range<Bytes> range, Direction direction);

  /** The value to write for each key, or {@code Optional.empty()} to remove the row. */
  Map<Bytes, Optional<Bytes>> writes();

  /** Covers at least the keys that have been read. */
  Stream<Range<Bytes>> keysRead();
}
