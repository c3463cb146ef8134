// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Buffers rows and commits them in batches of bounded size. */
public final class BatchWriter {
  private static final int COMMIT_BYTES = 4 << 20;

  private final LocalStore store;
  private final Map<Bytes, Optional<Bytes>> rows = new HashMap<>();
  private long bytes;

  public BatchWriter(LocalStore store) {
    this.store = store;
  }

  public void put(Bytes key, Optional<Bytes> row) {
    rows.put(key, row);
    bytes += WriteLimits.sizeOf(key, row);
    if (bytes >= COMMIT_BYTES) {
      commit();
    }
  }

  public void commit() {
    store.commit(rows);
    rows.clear();
    bytes = 0;
  }
}
