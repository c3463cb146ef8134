// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.collect.Maps;
import com.google.common.collect.Range;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Copies the rows of one generation to another while commits continue, in key order, and a batch
/// at a time. A commit to a key that has been copied goes to both generations, so the target is
/// complete and current once the last batch is done.
///
/// ```
/// keys    |-------- copied --------|------------ not copied yet ------------|
/// commit    to both generations      to the source, where a batch finds it
/// ```
///
/// Batches and commits must take turns, under the commit lock of [Generations].
final class StoreCopy {
  private final Generation source;
  private final Generation target;

  /// Empty once every row has been copied.
  private Optional<Bytes> firstUncopiedKey = Optional.of(Bytes.EMPTY);

  private volatile Optional<Fault> failure = Optional.empty();

  StoreCopy(Generation source, Generation target) {
    this.source = source;
    this.target = target;
  }

  Generation target() {
    return target;
  }

  boolean hasCopiedAll() {
    return firstUncopiedKey.isEmpty();
  }

  /// Copies the next rows, until they have about this size, and returns their size. It reads the
  /// source's memtables as well as its pages. A row whose removal has not been flushed yet would
  /// otherwise reappear in the target.
  long copyBatch(int batchBytes) {
    try (ReadView view = source.pages().bulkView()) {
      Iterator<FoundRow> rows =
          view.rows(Range.atLeast(firstUncopiedKey.orElseThrow()), Direction.ASCENDING);
      Map<Bytes, Optional<Bytes>> batch = new LinkedHashMap<>();
      long bytes = 0;
      while (bytes < batchBytes && rows.hasNext()) {
        FoundRow row = rows.next();
        batch.put(row.key(), Optional.of(row.value()));
        bytes += row.key().length() + row.valueLength();
      }
      Optional<Bytes> following =
          rows.hasNext() ? Optional.of(rows.next().key()) : Optional.empty();
      target.pages().commit(batch);
      firstUncopiedKey = following;
      return bytes;
    }
  }

  /// Repeats in the target a commit that the source has taken. If the target cannot be flushed,
  /// only the copy must fail and not the member, so the failure is kept for [#requireNoFailure].
  void mirror(Map<Bytes, Optional<Bytes>> changes) {
    target.pages().commit(Maps.filterKeys(changes, this::hasCopied));
    try {
      if (failure.isEmpty()) {
        target.pages().makeRoom();
      }
    } catch (Fault fault) {
      failure = Optional.of(fault);
    }
  }

  private boolean hasCopied(Bytes key) {
    return hasCopiedAll() || key.compareTo(firstUncopiedKey.orElseThrow()) < 0;
  }

  void requireNoFailure() {
    Fault.throwIfPresent(failure);
  }
}
