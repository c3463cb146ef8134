// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.github.benmanes.caffeine.cache.Cache;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * A bounded cache of rows in front of any engine. Every request reads the same few, such as the key
 * ring. Rows are cached as they are stored, so values stay encrypted.
 *
 * <p>Readers never see half of a commit. A commit evicts its rows before the engine changes them,
 * and nothing is cached during a commit. Reads of those rows therefore go to the engine, where the
 * commit is atomic.
 */
public final class CachedStore implements WriterRegistryStore {
  /** The size of a cache that the row limit leaves room for, even in a full store. */
  public static final long BASE_BYTES = 16 << 20;

  private static final int RESIZE_STEP_BYTES = 1 << 20;
  private static final int MAX_ROW_BYTES = 64 << 10;
  private static final int ROW_OVERHEAD = 56;

  private final WriterRegistryStore store;
  private final StampedLock commits = new StampedLock();
  private final LongSupplier maxBytes;
  private final Cache<Bytes, Optional<Bytes>> rows;

  /** Confined to the thread that commits. */
  private long limit;

  public CachedStore(WriterRegistryStore store) {
    this(store, () -> BASE_BYTES);
  }

  /**
   * @param maxBytes is asked again after each commit
   */
  CachedStore(WriterRegistryStore store, LongSupplier maxBytes) {
    this.store = store;
    this.maxBytes = maxBytes;
    this.limit = maxBytes.getAsLong();
    this.rows = Caches.limitedTo(limit, CachedStore::weight).build();
  }

  /** Returns a row if it exists, and is in the cache. */
  Optional<Bytes> getIfCached(Bytes key) {
    return requireNonNullElse(rows.getIfPresent(key), Optional.empty());
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    if (StateMachine.isReadOnce(key)) {
      return store.get(key);
    }
    Optional<Bytes> cached = rows.getIfPresent(key);
    if (cached != null) {
      return cached;
    }
    long beforeRead = commits.tryOptimisticRead();
    Optional<Bytes> row = store.get(key);
    // Cache the row only if no commit has started since the read. The lock delays the next commit.
    long stamp = commits.tryConvertToReadLock(beforeRead);
    if (stamp != 0) {
      try {
        cache(key, row);
      } finally {
        commits.unlockRead(stamp);
      }
    }
    return row;
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    long stamp = commits.writeLock();
    try {
      List<Bytes> evicted = new ArrayList<>();
      for (Bytes key : changes.keySet()) {
        if (rows.asMap().remove(key) != null) {
          evicted.add(key);
        }
      }
      store.commit(changes);
      resize();
      evicted.forEach(key -> cache(key, requireNonNull(changes.get(key))));
    } finally {
      commits.unlockWrite(stamp);
    }
  }

  /** Changes the limit only in steps, because each change resets what the cache has learned. */
  private void resize() {
    long wanted = maxBytes.getAsLong();
    if (Math.abs(wanted - limit) >= RESIZE_STEP_BYTES) {
      limit = wanted;
      rows.policy().eviction().orElseThrow().setMaximum(wanted);
    }
  }

  private void cache(Bytes key, Optional<Bytes> row) {
    if (weight(row) <= MAX_ROW_BYTES) {
      rows.put(key, row);
    }
  }

  private static int weight(Optional<Bytes> row) {
    return ROW_OVERHEAD + row.orElse(Bytes.EMPTY).length();
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    store.scan(from, visitor);
  }

  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    store.scanRange(from, to, visitor);
  }

  @Override
  public void sync() {
    store.sync();
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    store.verifyFiles(pace);
  }

  @Override
  public void close() {
    store.close();
    rows.invalidateAll();
  }
}
