// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Range;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The store of a running member: a cache, in front of a monitor, in front of the encryption. */
public final class LayeredStore implements LocalStore {
  private final RewritableStore encrypted;
  private final MonitoredStore monitored;
  private final CachedStore cached;

  /**
   * @param monitored must wrap the encrypted store
   * @param maxCacheBytes the cache stays smaller if the rows need the heap
   */
  public LayeredStore(RewritableStore encrypted, MonitoredStore monitored, long maxCacheBytes) {
    this.encrypted = encrypted;
    this.monitored = monitored;
    this.cached =
        new CachedStore(
            monitored,
            () -> Math.min(maxCacheBytes, CachedStore.BASE_BYTES + encrypted.spareHeapBytes()));
  }

  @Override
  public WriterRegistryStore rows() {
    return cached;
  }

  @Override
  public Optional<Bytes> firstKey(Range<Bytes> range, Direction direction) {
    return encrypted.firstSecretKey(range, direction);
  }

  @Override
  public Optional<Bytes> cachedRow(Bytes key) {
    return cached.getIfCached(key);
  }

  @Override
  public void forEachRow(BiConsumer<Bytes, Bytes> visitor) {
    monitored.observe(() -> encrypted.forEachRow(visitor));
  }
}
