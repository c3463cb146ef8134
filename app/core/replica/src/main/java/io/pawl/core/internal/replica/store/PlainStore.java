// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Range;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/** Does with ordinary scans what a {@link LayeredStore} has shortcuts for. */
public record PlainStore(WriterRegistryStore rows) implements LocalStore {
  /** To find the last key, this reads the whole range. */
  @Override
  public Optional<Bytes> firstKey(Range<Bytes> range, Direction direction) {
    AtomicReference<Bytes> found = new AtomicReference<>();
    rows.scanRange(
        range.lowerEndpoint(),
        range.upperEndpoint(),
        (key, row) -> {
          found.set(key);
          return direction == Direction.DESCENDING;
        });
    return Optional.ofNullable(found.get());
  }

  @Override
  public Optional<Bytes> cachedRow(Bytes key) {
    return Optional.empty();
  }

  @Override
  public void forEachRow(BiConsumer<Bytes, Bytes> visitor) {
    rows.scan(
        Bytes.EMPTY,
        (key, row) -> {
          visitor.accept(key, row);
          return true;
        });
  }
}
