// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.log.Refusal;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Uncommitted writes on top of other rows. Point reads see them, and scans do not. */
final class WriteBuffer implements OrderedBytes {
  private final OrderedBytes base;
  private final Map<Bytes, Optional<Bytes>> writes = new LinkedHashMap<>();
  private long size;

  WriteBuffer(OrderedBytes base) {
    this.base = base;
  }

  /** An empty value deletes its key. */
  Map<Bytes, Optional<Bytes>> writes() {
    return Collections.unmodifiableMap(writes);
  }

  /** The refusal for these writes, if their total exceeds the {@link WriteLimits}. */
  Optional<Refusal> excess() {
    return WriteLimits.checkTotal(writes.size(), size);
  }

  /** Like {@link #excess}, for the writes of both buffers. A key that both write counts twice. */
  Optional<Refusal> excessWith(WriteBuffer other) {
    return WriteLimits.checkTotal(writes.size() + other.writes.size(), size + other.size);
  }

  void put(Bytes key, Optional<Bytes> row) {
    Optional<Bytes> replaced = writes.put(key, row);
    size += WriteLimits.sizeOf(key, row);
    if (replaced != null) {
      size -= WriteLimits.sizeOf(key, replaced);
    }
  }

  void clear() {
    writes.clear();
    size = 0;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> written = writes.get(key);
    return written == null ? base.get(key) : written;
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    base.scan(from, visitor);
  }
}
