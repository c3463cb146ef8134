// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.FoundRow;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The record of a run that cannot write. No commit has to list its reads, so it may read any
/// number of rows, and needs to remember them only roughly.
final class ReadSet implements AccessTracker {
  /// Beyond this, the ranges are widened, which leaves far fewer.
  private static final int MAX_RANGES = 64;

  private final RangeSet<Bytes> keys = TreeRangeSet.create();

  @Override
  public void addLookup(Bytes key, Optional<Bytes> row) {
    add(Footprint.rangeOf(key));
  }

  @Override
  public void scan(
      Readers.Reader reader, Range<Bytes> range, Direction direction, Visitor visitor) {
    Iterator<FoundRow> rows = reader.rows(range, direction);
    while (rows.hasNext()) {
      FoundRow row = rows.next();
      if (!visitor.visit(row.key(), () -> ApplicationRows.valueOf(reader.load(row)))) {
        add(direction.covered(row.key(), range));
        return;
      }
    }
    add(range);
  }

  private void add(Range<Bytes> range) {
    keys.add(range);
    if (keys.asRanges().size() > MAX_RANGES) {
      keys.addAll(Footprint.of(keysRead()).widened().ranges());
    }
  }

  @Override
  public Map<Bytes, Optional<Bytes>> writes() {
    return Map.of();
  }

  @Override
  public Stream<Range<Bytes>> keysRead() {
    return keys.asRanges().stream();
  }
}
