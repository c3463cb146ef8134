// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Uncommitted writes on top of other rows. Point reads see them, and scans do not.
 *
 * @param writes an empty value deletes its key
 */
record WriteBuffer(OrderedBytes base, Map<Bytes, Optional<Bytes>> writes) implements OrderedBytes {
  WriteBuffer(OrderedBytes base) {
    this(base, new LinkedHashMap<>());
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
