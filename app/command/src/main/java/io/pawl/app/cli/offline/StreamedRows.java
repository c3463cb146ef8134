// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/**
 * Lets the state machine's own tables read a snapshot as if it were a store. A scan relies on the
 * order of the rows, so it must not be used for an application's tables.
 */
record StreamedRows(SnapshotFile file) implements OrderedBytes {
  @Override
  public Optional<Bytes> get(Bytes wanted) {
    AtomicReference<Bytes> found = new AtomicReference<>();
    file.forEachRow(
        (key, row) -> {
          if (key.equals(wanted)) {
            found.set(row);
          }
        });
    return Optional.ofNullable(found.get());
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    AtomicBoolean wantsMore = new AtomicBoolean(true);
    file.forEachRow(
        (key, row) -> {
          if (wantsMore.get() && key.compareTo(from) >= 0) {
            wantsMore.set(visitor.test(key, row));
          }
        });
  }
}
