// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Range;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A member's store, with the shortcuts that its cache and its encryption offer beyond the storage
 * port. Thread-safe.
 */
public interface LocalStore {
  WriterRegistryStore rows();

  /**
   * Returns the first key that a scan of an application's rows would visit. The storage port scans
   * only forward, but an {@link EncryptedStore} has these keys in memory.
   */
  Optional<Bytes> firstKey(Range<Bytes> range, Direction direction);

  /** Returns a row if it exists, and reading it needs no engine. */
  Optional<Bytes> cachedRow(Bytes key);

  /** Visits all rows of one state, in whichever order is the cheapest. */
  void forEachRow(BiConsumer<Bytes, Bytes> visitor);
}
