// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.EngineFixture.bytes;
import static io.pawl.ports.testkit.EngineFixture.scanAll;
import static io.pawl.ports.testkit.StoreAssertions.assertRows;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/// A repeatable sequence of numbered commits. Each writes its number to one fixed row, the
/// *position*, and to a random subset of the other rows, so the position determines what the whole
/// store must hold.
///
/// @param rows the number of rows besides the position. Every key has 8 bytes
/// @param period a commit writes one in this many rows
/// @param rowBytes the size of a row, which starts with the number of the commit that wrote it
record Workload(int rows, int period, int rowBytes) {
  /// About 10 tiny rows per commit.
  static final Workload SMALL = new Workload(1000, 100, Long.BYTES);

  /// About 200 KiB per commit and 8 MiB in all, which makes an engine flush its buffers.
  static final Workload LARGE = new Workload(2000, 40, 4096);

  private static final Bytes POSITION = bytes("position");

  /// Returns the number of commits that a store has applied.
  static long positionOf(WriterRegistryStore store) {
    return numberIn(store.get(POSITION));
  }

  private static long numberIn(Optional<Bytes> row) {
    return row.map(present -> Rows.parseU64(present.prefix(Long.BYTES))).orElse(0L);
  }

  /// Makes the commits from `first` to `last`. They are numbered from 1.
  void commit(WriterRegistryStore store, long first, long last) {
    for (long number = first; number <= last; number++) {
      store.commit(changes(number));
    }
  }

  /// Commits and syncs from a scan's visitor, and asserts that only a later scan notices.
  void commitDuringScan(WriterRegistryStore store, long first, long last) {
    Map<Bytes, Bytes> seen = new HashMap<>();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          if (seen.isEmpty()) {
            commit(store, first, last);
            store.sync();
            assertRows("commits by a scan's visitor", scanAll(store), rowsAt(last));
          }
          return seen.put(key, row) == null;
        });
    assertRows("commits that followed its start", seen, rowsAt(first - 1));
  }

  private Map<Bytes, Optional<Bytes>> changes(long number) {
    Random random = new Random(number);
    byte[] content = new byte[rowBytes];
    random.nextBytes(content);
    ByteBuffer.wrap(content).putLong(number);
    Optional<Bytes> row = Optional.of(Bytes.wrap(content));
    // Key order makes large commits several times faster on a B-tree.
    Map<Bytes, Optional<Bytes>> changes = new TreeMap<>(Map.of(POSITION, row));
    for (int key = 0; key < rows; key++) {
      if (random.nextInt(period) == 0) {
        changes.put(Rows.u64(key), row);
      }
    }
    return changes;
  }

  /// Returns what a store must hold after this many commits. It goes backwards from the last one,
  /// until it has found the latest write of every row.
  Map<Bytes, Bytes> rowsAt(long position) {
    Map<Bytes, Bytes> expected = new HashMap<>();
    for (long number = position; number > 0 && expected.size() <= rows; number--) {
      changes(number).forEach((key, row) -> expected.putIfAbsent(key, row.orElseThrow()));
    }
    return expected;
  }

  /// Asserts that a scan finds every commit up to its position, and no part of a later one.
  void assertScanIsConsistent(WriterRegistryStore store) {
    Map<Bytes, Bytes> actual = scanAll(store);
    long position = numberIn(Optional.ofNullable(actual.get(POSITION)));
    assertRows("commit " + position, actual, rowsAt(position));
  }

  /// Asserts that a lookup never finds an older commit than the lookup before it, which would
  /// reveal half a commit. The period must be 1, so that every commit writes every row.
  void assertLookupsAreConsistent(WriterRegistryStore store) {
    long newest = 0;
    for (int key : new Random().ints(100, 0, rows).toArray()) {
      long found = numberIn(store.get(Rows.u64(key)));
      if (found < newest) {
        fail("get() found a row of commit %d, and then one that it had yet to write.", newest);
      }
      newest = found;
    }
  }
}
