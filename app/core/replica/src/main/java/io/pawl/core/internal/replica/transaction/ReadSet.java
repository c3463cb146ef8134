// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.FoundRow;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tracks the reads of a [Run] that cannot write. No commit has to list its reads, so it may read
/// any number of rows, and needs to remember them only roughly.
final class ReadSet implements AccessTracker {
  /// If more ranges than this are left after merging, they are [widened][Footprint#widened], which
  /// leaves far fewer.
  private static final int MAX_RANGES = 64;

  /// The keys that have been read. The ranges may overlap. Only a watch ever asks for them, so they
  /// are merged only to limit their number.
  private List<Range<Bytes>> ranges = new ArrayList<>();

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
    ranges.add(range);
    // Wait for twice the limit, or a run with exactly that many would merge after every read.
    if (ranges.size() > 2 * MAX_RANGES) {
      Footprint merged = Footprint.of(keysRead());
      boolean isTooLong = merged.ranges().size() > MAX_RANGES;
      ranges = new ArrayList<>((isTooLong ? merged.widened() : merged).ranges());
    }
  }

  @Override
  public Map<Bytes, Optional<Bytes>> writes() {
    return Map.of();
  }

  @Override
  public Stream<Range<Bytes>> keysRead() {
    return ranges.stream();
  }
}
