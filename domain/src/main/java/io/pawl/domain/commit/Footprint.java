// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys that a transaction has read or written, as ranges. Comparing footprints shows whether
/// two transactions conflict.
///
/// A footprint that is kept in memory or sent in a [Claim] must first be made to *fit* in
/// [#MAX_BYTES]. [#widened] does that by merging ranges, and [#narrowed] by dropping them.
///
/// ```
/// footprint     range_count u32 | ranges, each: from_len u32 | from | to_len u32 | to
/// ```
///
/// @param ranges ascending and disjoint. Each includes its lower bound, and excludes its upper
///   bound
public record Footprint(List<Range<Bytes>> ranges) {
  /// Enough for about 20 separate lookups or scans with short keys.
  public static final int MAX_BYTES = 4096;

  /// What each range counts toward [#MAX_BYTES], in addition to its bounds.
  private static final int OVERHEAD_BYTES = 128;

  public Footprint {
    ranges = List.copyOf(ranges);
  }

  /// Returns exactly the keys in these ranges, which may overlap and come in any order.
  public static Footprint of(Stream<Range<Bytes>> ranges) {
    RangeSet<Bytes> keys = TreeRangeSet.create();
    ranges.forEach(keys::add);
    return new Footprint(List.copyOf(keys.asRanges()));
  }

  /// Returns the range that contains only this key.
  public static Range<Bytes> rangeOf(Bytes key) {
    return Range.closedOpen(key, Rows.successor(key));
  }

  /// Returns a footprint that fits, and includes all of these keys. If necessary, it covers each
  /// table from its first key to its last. If that is still too large, it is a single range from
  /// the first key of all to the last.
  public Footprint widened() {
    if (fits()) {
      return this;
    }
    Map<String, Range<Bytes>> byTable = new LinkedHashMap<>();
    ranges.forEach(
        it -> byTable.merge(ApplicationRows.tableOf(it.lowerEndpoint()), it, Range::span));
    Footprint onePerTable = of(byTable.values().stream());
    return onePerTable.fits() ? onePerTable : of(ranges.stream().reduce(Range::span).stream());
  }

  /// Returns this footprint if it fits. Otherwise, keeps only the first range that overlaps
  /// `other`, which is enough to show that the two conflict.
  public Footprint narrowed(Footprint other) {
    return fits() ? this : of(firstOverlapWith(other).stream());
  }

  private boolean fits() {
    return ranges.stream().mapToLong(Footprint::sizeOf).sum() <= MAX_BYTES;
  }

  private static long sizeOf(Range<Bytes> range) {
    return OVERHEAD_BYTES + (long) range.lowerEndpoint().length() + range.upperEndpoint().length();
  }

  public boolean intersects(Footprint other) {
    return firstOverlapWith(other).isPresent();
  }

  /// Returns the first range of the keys that are in both footprints.
  public Optional<Range<Bytes>> firstCommonRange(Footprint other) {
    return firstOverlapWith(other)
        .flatMap(own -> other.firstOverlapWith(this).map(own::intersection));
  }

  /// Returns the first of these ranges that overlaps one of the other's. Takes linear time.
  private Optional<Range<Bytes>> firstOverlapWith(Footprint other) {
    int own = 0;
    int theirs = 0;
    while (own < ranges.size() && theirs < other.ranges.size()) {
      if (precedes(ranges.get(own), other.ranges.get(theirs))) {
        own++;
      } else if (precedes(other.ranges.get(theirs), ranges.get(own))) {
        theirs++;
      } else {
        return Optional.of(ranges.get(own));
      }
    }
    return Optional.empty();
  }

  private static boolean precedes(Range<Bytes> first, Range<Bytes> second) {
    return first.upperEndpoint().compareTo(second.lowerEndpoint()) <= 0;
  }

  void writeTo(ByteWriter out) {
    out.u32(ranges.size());
    ranges.forEach(range -> out.blob(range.lowerEndpoint()).blob(range.upperEndpoint()));
  }

  static Footprint read(ByteReader in) {
    List<Range<Bytes>> ranges = in.list(in.u32("range_count"), Footprint::readRange);
    for (int i = 1; i < ranges.size(); i++) {
      in.require(
          precedes(ranges.get(i - 1), ranges.get(i)), "The ranges must be ascending and disjoint.");
    }
    return new Footprint(ranges);
  }

  private static Range<Bytes> readRange(ByteReader in) {
    Bytes from = in.blob("from");
    Bytes to = in.blob("to");
    in.require(from.compareTo(to) < 0, "A range of keys is empty.");
    return Range.closedOpen(from, to);
  }
}
