// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.EngineFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * A workload of numeric rows plus one row that holds their sum, so that a scan can detect a partial
 * commit. The rows are overwritten repeatedly, and are large enough to make an engine flush its
 * buffers.
 */
final class SummedRows {
  private static final Bytes SUM = bytes("sum");
  private static final int ROWS = 2000;
  private static final int ROWS_PER_COMMIT = 50;
  private static final int ROW_BYTES = 4096;

  private final Random random = new Random(1);
  private final long[] numbers = new long[ROWS];
  private long sum;

  void commitTo(WriterRegistryStore store) {
    Map<Bytes, Optional<Bytes>> changes = new HashMap<>();
    for (int n = 0; n < ROWS_PER_COMMIT; n++) {
      int row = random.nextInt(ROWS);
      long number = random.nextLong();
      sum += number - numbers[row];
      numbers[row] = number;
      changes.put(bytes("row" + row), row(number));
    }
    changes.put(SUM, row(sum));
    store.commit(changes);
  }

  private static Optional<Bytes> row(long number) {
    return Optional.of(Bytes.wrap(ByteBuffer.allocate(ROW_BYTES).putLong(number).array()));
  }

  /** Asserts that a scan sees a matching sum. Runs {@code duringScan} at the first row. */
  static void assertConsistent(WriterRegistryStore store, Runnable duringScan) {
    long[] difference = {0};
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          if (difference[0] == 0) {
            duringScan.run();
          }
          long number = ByteBuffer.wrap(row.toArray()).getLong();
          difference[0] += key.equals(SUM) ? -number : number;
          return true;
        });
    assertThat(difference[0])
        .withFailMessage(
            "A scan saw part of a commit. Commits must be atomic, and a scan must not see those"
                + " that follow its start.")
        .isZero();
  }
}
