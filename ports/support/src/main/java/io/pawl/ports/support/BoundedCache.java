// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.wire.Bytes;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A cache with a limit in bytes, for keys that clients choose. Thread-safe, and lookups take no
 * lock.
 *
 * <p>Guava's caches search colliding keys one by one, so a client could make every lookup slow. The
 * JDK's maps keep them in a tree. Eviction uses the second-chance algorithm, which approximates
 * least recently used without reordering anything on a hit.
 */
public final class BoundedCache<V> {
  /** The objects that hold an entry and its key. */
  public static final int ENTRY_OVERHEAD = 160;

  private final long maxBytes;
  private final ToIntFunction<V> valueBytes;
  private final Map<Bytes, Entry<V>> entries = new ConcurrentHashMap<>();

  /** The keys, starting with the next candidate for eviction. */
  @GuardedBy("this")
  private final Set<Bytes> queue = new LinkedHashSet<>();

  @GuardedBy("this")
  private long bytes;

  private static final class Entry<V> {
    final V value;
    final long bytes;
    volatile boolean wasRead;

    Entry(V value, long bytes) {
      this.value = value;
      this.bytes = bytes;
    }
  }

  public BoundedCache(long maxBytes, ToIntFunction<V> valueBytes) {
    this.maxBytes = maxBytes;
    this.valueBytes = valueBytes;
  }

  /** Returns the value of a key, or null if it is not cached. */
  public @Nullable V get(Bytes key) {
    Entry<V> entry = entries.get(key);
    if (entry == null) {
      return null;
    }
    // An unconditional write would make the cores contend for a popular entry.
    if (!entry.wasRead) {
      entry.wasRead = true;
    }
    return entry.value;
  }

  /**
   * Adds or replaces an entry, which a concurrent lookup may miss. One that is larger than the
   * whole cache is not kept.
   */
  public synchronized void put(Bytes key, V value) {
    remove(key);
    long size = (long) ENTRY_OVERHEAD + key.length() + valueBytes.applyAsInt(value);
    if (size <= maxBytes) {
      shrinkTo(maxBytes - size);
      entries.put(key, new Entry<>(value, size));
      queue.add(key);
      bytes += size;
    }
  }

  /** Returns whether the key was cached. */
  @CanIgnoreReturnValue
  public synchronized boolean remove(Bytes key) {
    Entry<V> removed = entries.remove(key);
    if (removed != null) {
      queue.remove(key);
      bytes -= removed.bytes;
    }
    return removed != null;
  }

  public synchronized void clear() {
    shrinkTo(0);
  }

  @GuardedBy("this")
  private void shrinkTo(long limit) {
    // Limited, because readers may mark the entries as fast as this loop unmarks them.
    int secondChances = queue.size();
    while (bytes > limit) {
      Bytes oldest = queue.iterator().next();
      Entry<V> entry = requireNonNull(entries.get(oldest));
      if (entry.wasRead && secondChances > 0) {
        secondChances--;
        entry.wasRead = false;
        queue.remove(oldest);
        queue.add(oldest);
      } else {
        remove(oldest);
      }
    }
  }
}
