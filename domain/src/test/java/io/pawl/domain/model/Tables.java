// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.model;

import io.pawl.domain.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.TreeMap;

/** Reads raw rows, so that the model also detects the ones that no production listing shows. */
final class Tables {
  private Tables() {}

  /** A mutable copy of the rows whose keys start with a prefix. */
  static Map<Bytes, Bytes> rows(OrderedBytes store, String prefix) {
    Bytes start = Bytes.utf8(prefix);
    Map<Bytes, Bytes> rows = new TreeMap<>();
    store.scan(start, (key, row) -> key.startsWith(start) && rows.put(key, row) == null);
    return rows;
  }
}
