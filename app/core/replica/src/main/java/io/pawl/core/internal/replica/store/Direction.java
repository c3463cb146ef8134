// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Iterables;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;

/// The order in which a scan visits keys. Every range here includes its lower bound, and excludes
/// its upper bound.
public enum Direction {
  ASCENDING,
  DESCENDING;

  public Comparator<Bytes> order() {
    return this == ASCENDING ? Comparator.naturalOrder() : Comparator.reverseOrder();
  }

  /// Returns the first of these keys that a scan of the range visits.
  public Optional<Bytes> firstOf(NavigableSet<Bytes> keys, Range<Bytes> range) {
    Bytes nearest =
        this == ASCENDING ? keys.ceiling(range.lowerEndpoint()) : keys.lower(range.upperEndpoint());
    return Optional.ofNullable(nearest).filter(key -> range.contains(key));
  }

  /// Returns the first of these ranges that a scan reaches.
  public Optional<Range<Bytes>> firstOf(RangeSet<Bytes> ranges) {
    Iterable<Range<Bytes>> inOrder =
        this == ASCENDING ? ranges.asRanges() : ranges.asDescendingSetOfRanges();
    return Optional.ofNullable(Iterables.getFirst(inOrder, null));
  }

  /// The part of a range that a scan has covered once it has visited this key.
  public Range<Bytes> covered(Bytes key, Range<Bytes> range) {
    return this == ASCENDING
        ? Range.closedOpen(range.lowerEndpoint(), Rows.successor(key))
        : Range.closedOpen(key, range.upperEndpoint());
  }

  /// The part of a range that remains once a scan has visited this key.
  public Range<Bytes> remaining(Bytes key, Range<Bytes> range) {
    return this == ASCENDING
        ? Range.closedOpen(Rows.successor(key), range.upperEndpoint())
        : Range.closedOpen(range.lowerEndpoint(), key);
  }
}
