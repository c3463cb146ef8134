// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import com.carrotsearch.hppc.LongLongHashMap;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fingerprint of every row of a store, in memory. It tells what a lookup must return, whatever
 * the engine's files say, and spares the engine from looking for absent rows, or for those that a
 * commit replaces. Thread-safe.
 *
 * <p>Clients decide how many rows there are, so an index that outgrows its limit is dropped.
 */
final class RowIndex {
  /** The fingerprint of a row that does not exist. */
  static final long ABSENT = 0;

  private static final Logger LOG = LoggerFactory.getLogger(RowIndex.class);
  private static final int SLOT_BYTES = 2 * Long.BYTES;
  private static final double LOAD_FACTOR = 0.75;
  private static final long MAX_SLOTS = 1 << 28;

  private final int maxRows;
  private @Nullable LongLongHashMap fingerprints = new LongLongHashMap(0, LOAD_FACTOR);

  /** Creates an index that takes at most a sixth of the heap. */
  RowIndex() {
    this(Runtime.getRuntime().maxMemory() / 6);
  }

  RowIndex(long maxBytes) {
    // The map's capacity is a power of two.
    long slots = Long.highestOneBit(Math.min(maxBytes / SLOT_BYTES, MAX_SLOTS));
    this.maxRows = (int) (slots * LOAD_FACTOR);
  }

  /** Returns the fingerprint or {@link #ABSENT}, or empty if the index has been dropped. */
  synchronized OptionalLong get(long keyHash) {
    return fingerprints == null
        ? OptionalLong.empty()
        : OptionalLong.of(fingerprints.getOrDefault(keyHash, ABSENT));
  }

  synchronized void put(long keyHash, long fingerprint) {
    if (fingerprints == null) {
      return;
    }
    if (fingerprint == ABSENT) {
      fingerprints.remove(keyHash);
    } else if (fingerprints.size() < maxRows) {
      fingerprints.put(keyHash, fingerprint);
    } else {
      fingerprints = null;
      LOG.warn(
          "The store has more than {} rows, so lookups are no longer verified, and writes are slower. Restart this node with a larger heap.",
          maxRows);
    }
  }
}
