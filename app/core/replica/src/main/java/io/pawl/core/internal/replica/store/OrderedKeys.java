// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Range;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The current keys of an application's rows, in both directions. The storage port scans only
 * forward, but an {@link EncryptedStore} has these keys in memory. Thread-safe.
 */
public interface OrderedKeys {
  /** Returns the first key that a scan of the range would visit. */
  Optional<Bytes> first(Range<Bytes> range, Direction direction);

  /**
   * Finds the keys by scanning a store that has no such index, as in a simulation. To find the last
   * key, it reads the whole range.
   */
  static OrderedKeys byScanning(OrderedBytes store) {
    return (range, direction) -> {
      AtomicReference<Bytes> found = new AtomicReference<>();
      store.scanRange(
          range.lowerEndpoint(),
          range.upperEndpoint(),
          (key, row) -> {
            found.set(key);
            return direction == Direction.DESCENDING;
          });
      return Optional.ofNullable(found.get());
    };
  }
}
