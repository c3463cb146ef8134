// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** An in-memory store that counts the work that readers cause. */
public final class CountingStore implements WriterRegistryStore {
  public int gets;
  public int scans;
  public int rowsScanned;

  /** Receives the key of each lookup, and may block it. */
  public volatile Consumer<Bytes> beforeGet = key -> {};

  private final InMemoryStore store = new InMemoryStore();

  public void resetCounts() {
    gets = 0;
    scans = 0;
    rowsScanned = 0;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    gets++;
    beforeGet.accept(key);
    return store.get(key);
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    scans++;
    store.scan(
        from,
        (key, row) -> {
          rowsScanned++;
          return visitor.test(key, row);
        });
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    store.commit(changes);
  }

  @Override
  public void sync() {}

  @Override
  public void close() {}
}
