// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// A fake store. It remains usable after [#close], as if it had been reopened.
public final class InMemoryStore implements WriterRegistryStore {
  private final NavigableMap<Bytes, Bytes> rows = new TreeMap<>();

  @Override
  public synchronized Optional<Bytes> get(Bytes key) {
    return Optional.ofNullable(rows.get(key));
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    for (Map.Entry<Bytes, Bytes> row : copyFrom(from).entrySet()) {
      if (!visitor.test(row.getKey(), row.getValue())) {
        return;
      }
    }
  }

  private synchronized NavigableMap<Bytes, Bytes> copyFrom(Bytes first) {
    return new TreeMap<>(rows.tailMap(first, true));
  }

  @Override
  public synchronized void commit(Map<Bytes, Optional<Bytes>> changes) {
    changes.forEach((key, row) ->
        row.ifPresentOrElse(present -> rows.put(key, present), () -> rows.remove(key)));
  }

  @Override
  public void sync() {}

  @Override
  public void close() {}
}
