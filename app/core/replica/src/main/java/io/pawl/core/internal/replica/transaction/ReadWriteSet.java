// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterators;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.FoundRow;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.commit.Read;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Tracks the reads and writes of a [Run] that may write, and turns them into its [Changes]. It
/// enforces the [TransactionLimits]. If [#addWrite] throws, the recorded reads and writes are
/// unchanged.
///
/// Scans that touch or overlap are merged, so each row counts once, however often it is read.
final class ReadWriteSet implements AccessTracker {
  private final Map<Bytes, Read> lookups = new TreeMap<>();
  private final RangeSet<Bytes> scanned = TreeRangeSet.create();

  /// The stored rows in the [#scanned] ranges.
  private final SortedMap<Bytes, Read.Range.Stamp> scannedRows = new TreeMap<>();

  private final SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();

  /// The rows that the run has scanned or put, and has not removed. Within the scanned ranges, a
  /// later scan needs only these, so it does not step over the removed rows again.
  private final NavigableSet<Bytes> knownKeys = new TreeSet<>();

  /// The stored rows that [#readBytes] includes.
  private final Set<Bytes> loaded = new HashSet<>();

  private final Reservation reservation;

  // The sizes that Changes describes.
  private int commitBytes;
  private int readBytes;

  /// Reserves the memory for a set of this size, or throws.
  interface Reservation {
    void growTo(int commitBytes, int readBytes);
  }

  ReadWriteSet(Reservation reservation) {
    this.reservation = reservation;
  }

  @Override
  public void addLookup(Bytes key, Optional<Bytes> row) {
    if (!lookups.containsKey(key)) {
      row.ifPresent(it -> addLoaded(key, it.length()));
      grow(sizeOf(key, Bytes.EMPTY), /* moreReadBytes= */ 0);
      lookups.put(key, Read.Row.of(key, row));
    }
  }

  @Override
  public void scan(
      Readers.Reader reader, Range<Bytes> range, Direction direction, Visitor visitor) {
    Optional<Bytes> next = firstKey(reader, range, direction);
    while (next.isPresent()) {
      Bytes key = next.get();
      if (!visitor.visit(key, () -> valueOfScanned(reader, key))) {
        return;
      }
      next = firstKey(reader, direction.remaining(key, range), direction);
    }
  }

  private Bytes valueOfScanned(Readers.Reader reader, Bytes key) {
    Optional<Bytes> written = writes.get(key);
    return written == null
        ? ApplicationRows.valueOf(reader.load(reader.find(key).orElseThrow()))
        : written.orElseThrow();
  }

  /// Returns the key of the first row that a scan visits, and records the range up to it. That is
  /// the first known key, unless a part of the range before it has not been scanned. Such a gap may
  /// hold an earlier row, so it is scanned first.
  private Optional<Bytes> firstKey(Readers.Reader reader, Range<Bytes> range, Direction direction) {
    while (true) {
      Optional<Bytes> known = direction.firstOf(knownKeys, range);
      Range<Bytes> upToKnown = known.map(key -> direction.covered(key, range)).orElse(range);
      Optional<Range<Bytes>> gap = direction.firstOf(scanned.complement().subRangeSet(upToKnown));
      if (gap.isEmpty()) {
        return known;
      }
      scanOneRow(reader, gap.get(), direction);
    }
  }

  private void scanOneRow(Readers.Reader reader, Range<Bytes> gap, Direction direction) {
    Optional<FoundRow> first =
        Optional.ofNullable(Iterators.getNext(reader.rows(gap, direction), null));
    Optional<Bytes> key = first.map(FoundRow::key);
    // Load the row first. If that overflows the stack, its range must not count as scanned.
    Optional<Bytes> row = first.map(reader::load);
    addScanned(key.map(it -> direction.covered(it, gap)).orElse(gap));
    key.ifPresent(it -> addScannedRow(it, row.orElseThrow()));
  }

  /// Adds a range that has not been scanned yet. It absorbs the ranges that it touches, so the
  /// commit lists the bounds of the merged range instead of theirs.
  private void addScanned(Range<Bytes> range) {
    scanned.add(range);
    Range<Bytes> merged = requireNonNull(scanned.rangeContaining(range.lowerEndpoint()));
    long absorbed =
        sizeOf(Range.closedOpen(merged.lowerEndpoint(), range.lowerEndpoint()))
            + sizeOf(Range.closedOpen(range.upperEndpoint(), merged.upperEndpoint()));
    grow(sizeOf(merged) - absorbed, /* moreReadBytes= */ 0);
  }

  private void addScannedRow(Bytes key, Bytes row) {
    addLoaded(key, row.length());
    scannedRows.put(key, Read.Range.Stamp.of(row));
    if (!writes.containsKey(key)) {
      knownKeys.add(key);
    }
  }

  /// Counts a stored row that the members will load, unless it has been counted.
  void addLoaded(Bytes key, int length) {
    if (!loaded.contains(key)) {
      grow(/* moreCommitBytes= */ 0, sizeOf(key, Bytes.EMPTY) + length);
      loaded.add(key);
    }
  }

  /// Whether the stored row with this key, if there is one, has been counted.
  boolean hasTouched(Bytes key) {
    return loaded.contains(key) || lookups.containsKey(key) || writes.containsKey(key);
  }

  /// Reserves the memory for a value that may be written next.
  void reserveFor(Bytes value) {
    reservation.growTo(
        Math.min(commitBytes + value.length(), TransactionLimits.MAX_COMMIT_BYTES), readBytes);
  }

  void addWrite(Bytes key, Optional<Bytes> value) {
    Optional<Bytes> earlier = writes.get(key);
    long replaced = earlier == null ? 0 : sizeOf(key, earlier.orElse(Bytes.EMPTY));
    grow(sizeOf(key, value.orElse(Bytes.EMPTY)) - replaced, /* moreReadBytes= */ 0);
    writes.put(key, value);
    if (value.isPresent()) {
      knownKeys.add(key);
    } else {
      knownKeys.remove(key);
    }
  }

  @Override
  public Map<Bytes, Optional<Bytes>> writes() {
    return Collections.unmodifiableMap(writes);
  }

  @Override
  public Stream<Range<Bytes>> keysRead() {
    return Stream.concat(
        lookups.keySet().stream().map(Footprint::rangeOf), scanned.asRanges().stream());
  }

  Changes toChanges() {
    Stream<Read> scans = scanned.asRanges().stream().map(this::readOf);
    return new Changes(
        Stream.concat(lookups.values().stream(), scans).toList(), writes, commitBytes, readBytes);
  }

  private Read readOf(Range<Bytes> range) {
    Bytes from = range.lowerEndpoint();
    Bytes to = range.upperEndpoint();
    return Read.Range.of(from, to, scannedRows.subMap(from, to));
  }

  /// Adds to the sizes. Throws instead if that would exceed a limit, or if memory is short.
  private void grow(long moreCommitBytes, long moreReadBytes) {
    if (commitBytes + moreCommitBytes > TransactionLimits.MAX_COMMIT_BYTES) {
      throw CoreError.TRANSACTION_TOO_LARGE.fault(
          "The rows that the transaction writes and the keys that it reads exceed %s bytes.",
          TransactionLimits.MAX_COMMIT_BYTES);
    }
    if (readBytes + moreReadBytes > TransactionLimits.MAX_READ_BYTES) {
      throw CoreError.TRANSACTION_TOO_LARGE.fault(
          "The rows that the transaction reads, replaces or removes exceed %s bytes.",
          TransactionLimits.MAX_READ_BYTES);
    }
    reservation.growTo(commitBytes + (int) moreCommitBytes, readBytes + (int) moreReadBytes);
    commitBytes += (int) moreCommitBytes;
    readBytes += (int) moreReadBytes;
  }

  private static long sizeOf(Range<Bytes> range) {
    return range.isEmpty() ? 0 : sizeOf(range.lowerEndpoint(), range.upperEndpoint());
  }

  static long sizeOf(Bytes key, Bytes content) {
    return (long) TransactionLimits.OVERHEAD_BYTES + key.length() + content.length();
  }
}
