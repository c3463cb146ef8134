// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.pawl.domain.wire.Bytes;
import java.util.function.ToIntFunction;

/** Configures caches for keys that an application's users may choose. */
final class Caches {
  /** The estimated memory overhead of an entry and its key, in bytes. */
  private static final int ENTRY_OVERHEAD = 160;

  private Caches() {}

  /**
   * Returns a builder for a cache with a limit in bytes. It evicts on the calling thread, so it
   * needs no thread pool. Its keys are comparable, so a lookup among colliding keys takes
   * logarithmic time.
   */
  public static <V> Caffeine<Bytes, V> limitedTo(long maxBytes, ToIntFunction<V> valueBytes) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(maxBytes)
        .weigher(
            (Bytes key, V value) -> ENTRY_OVERHEAD + key.length() + valueBytes.applyAsInt(value));
  }
}
