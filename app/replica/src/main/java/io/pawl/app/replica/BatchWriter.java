// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Buffers rows and commits them in batches of bounded size. */
public final class BatchWriter {
  private static final int COMMIT_BYTES = 4 << 20;

  private final WriterRegistryStore store;
  private final Map<Bytes, Optional<Bytes>> rows = new HashMap<>();
  private int bytes;

  BatchWriter(WriterRegistryStore store) {
    this.store = store;
  }

  void put(Bytes key, Optional<Bytes> row) {
    rows.put(key, row);
    bytes += key.length() + row.map(Bytes::length).orElse(0) + 100;
    if (bytes >= COMMIT_BYTES) {
      commit();
    }
  }

  void commit() {
    store.commit(rows);
    rows.clear();
    bytes = 0;
  }
}
