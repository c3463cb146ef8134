// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.restore;

import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.restore.RestoreTable;
import io.pawl.secrets.server.state.restore.Row;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the rows that a restore has staged. Like those of the backup, they are in key order. */
record StagedRows(State state) {
  /** The rows with a key prefix. Reads one batch at a time. */
  Stream<Row> table(Bytes prefix) {
    return fromBatch(lastBatchStartingBefore(prefix))
        .dropWhile(row -> row.key().compareTo(prefix) < 0)
        .takeWhile(row -> row.key().startsWith(prefix));
  }

  /** A binary search, because the values in a backup can take too long to read. 0 if none does. */
  private long lastBatchStartingBefore(Bytes key) {
    long low = 0;
    long high = RestoreTable.batchesStaged(state);
    while (high - low > 1) {
      long middle = (low + high) / 2;
      if (fromBatch(middle).findFirst().filter(row -> row.key().compareTo(key) < 0).isPresent()) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private Stream<Row> fromBatch(long first) {
    return LongStream.range(first, RestoreTable.batchesStaged(state))
        .mapToObj(number -> RestoreTable.batch(state, number))
        .flatMap(List::stream);
  }
}
