// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives readers a consistent view of a store that has no snapshots. Thread-safe.
 *
 * <p>A reader remembers which keys it has read, and a change to any of them makes it
 * <em>stale</em>. Until then, everything that it has read is still current, so its next read is
 * consistent with the earlier ones. Every read by a stale reader fails. A reader holds a lock only
 * during each read, so a slow transaction does not block changes between its reads.
 */
public final class Readers {
  /** Limits how many rows are being loaded at once, and how many reads a change must wait for. */
  private static final int MAX_CONCURRENT_READS = 8;

  private final Semaphore turns = new Semaphore(MAX_CONCURRENT_READS, /* fair= */ true);
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** The open readers that are not stale. */
  private final Set<Reader> current = ConcurrentHashMap.newKeySet();

  public Reader open(OrderedBytes rows) {
    Reader reader = new Reader(rows);
    current.add(reader);
    return reader;
  }

  /** Runs a change to the rows with these keys. */
  public void change(Set<Bytes> keys, Runnable change) {
    change(reader -> keys.stream().anyMatch(reader.keysRead::contains), change);
  }

  private void change(Predicate<Reader> isAffected, Runnable change) {
    lock.writeLock().lock();
    try {
      current.removeIf(reader -> !reader.keysRead.isEmpty() && isAffected.test(reader));
      change.run();
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Runs a change that may affect any row. */
  public void changeAll(Runnable change) {
    change(reader -> true, change);
  }

  /**
   * All rows from the start of a scan up to a key.
   *
   * @param end exclusive. The scan continues there
   */
  public record Chunk(SortedMap<Bytes, Bytes> rows, Bytes end) {}

  /** Its reads throw {@code TRANSACTION_CONFLICT} once it is stale. Not thread-safe. */
  public final class Reader implements AutoCloseable {
    private final OrderedBytes rows;

    /**
     * The keys read so far. This reader adds to them under the read lock, and a change checks them
     * under the write lock.
     */
    private final RangeSet<Bytes> keysRead = TreeRangeSet.create();

    private Reader(OrderedBytes rows) {
      this.rows = rows;
    }

    public Optional<Bytes> get(Bytes key) {
      return read(
          () -> {
            keysRead.add(Range.singleton(key));
            return rows.get(key);
          });
    }

    /** Returns the length of a row. A change to that row does not make this reader stale. */
    public Optional<Integer> lengthOf(Bytes key) {
      return read(() -> rows.get(key).map(Bytes::length));
    }

    /** Reads the first rows of a range: at most {@code limit}, and no more than fill a page. */
    public Chunk scan(Bytes from, Bytes to, int limit) {
      return read(
          () -> {
            ChunkBuilder builder = new ChunkBuilder(Math.min(limit, StatePage.MAX_ITEMS));
            rows.scanRange(from, to, builder::add);
            Bytes end = builder.hasRoom() ? to : Rows.successor(builder.rows.lastKey());
            keysRead.add(Range.closedOpen(from, end));
            return new Chunk(builder.rows, end);
          });
    }

    private <T> T read(Supplier<T> read) {
      turns.acquireUninterruptibly();
      lock.readLock().lock();
      try {
        requireCurrent();
        return read.get();
      } finally {
        lock.readLock().unlock();
        turns.release();
      }
    }

    /** Throws if this reader is stale. */
    public void requireCurrent() {
      if (!current.contains(this)) {
        throw CoreError.TRANSACTION_CONFLICT.fault("Rows that the transaction read have changed.");
      }
    }

    @Override
    public void close() {
      current.remove(this);
    }
  }

  private static final class ChunkBuilder {
    final SortedMap<Bytes, Bytes> rows = new TreeMap<>();
    private final int limit;
    private int bytes;

    ChunkBuilder(int limit) {
      this.limit = limit;
    }

    /** Returns whether there is room for another row. */
    boolean add(Bytes key, Bytes row) {
      rows.put(key, row);
      bytes += key.length() + row.length();
      return hasRoom();
    }

    boolean hasRoom() {
      return rows.size() < limit && bytes < StatePage.MAX_BYTES;
    }
  }
}
