// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results of recent proposals, which make retries idempotent.
 *
 * <pre>
 * "!forgotten"                       the key of the last result that was removed
 * "!result|" seen u64 | digest 16    the result of a proposal, see {@link StoredResult}
 * </pre>
 */
final class ResultTable {
  static final Bytes RESULTS = Bytes.utf8("!result|");
  private static final Bytes LAST_REMOVED = Bytes.utf8("!forgotten");

  private final Rows rows;

  ResultTable(Rows rows) {
    this.rows = rows;
  }

  Optional<StoredResult> get(RequestId id) {
    return rows.get(key(id)).map(row -> StoredResult.decode(row).orElseThrow());
  }

  void put(RequestId id, StoredResult result) {
    rows.put(key(id), StoredResult.encode(result));
  }

  /** Removes up to {@code limit} results whose ids precede a revision, oldest first. */
  void removeBefore(long revision, int limit) {
    if (revision <= 0) {
      return;
    }
    Bytes end = key(new RequestId(revision, 0, 0));
    List<Bytes> removed = new ArrayList<>();
    // Resume where the last cleanup stopped, because skipping tombstones is slow in an LSM tree.
    rows.scan(
        rows.get(LAST_REMOVED).orElse(RESULTS),
        (key, row) -> key.compareTo(end) < 0 && removed.size() < limit && removed.add(key));
    removed.forEach(rows::remove);
    if (!removed.isEmpty()) {
      rows.put(LAST_REMOVED, removed.get(removed.size() - 1));
    }
  }

  private static Bytes key(RequestId id) {
    return id.writeTo(new ByteWriter().bytes(RESULTS)).toBytes();
  }
}
