// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BufferedPagesTest {
  private static final int MEBIBYTE = 1 << 20;

  @Test
  void large_rows_leave_the_heap_in_time_even_after_many_small_ones(@TempDir Path directory) {
    try (WriterRegistryStore store = new MvEngine().open(directory)) {
      for (int i = 0; i < 5000; i++) {
        put(store, "small " + i, 10);
      }

      for (long rows = 1; rows <= 12; rows++) {
        put(store, "large " + rows, MEBIBYTE);

        long written = directory.resolve("rows.mv").toFile().length();
        assertThat(rows * MEBIBYTE - written).as("buffered bytes").isLessThan(5 * MEBIBYTE);
      }
    }
  }

  @Test
  void a_changed_row_rewrites_few_of_its_neighbors(@TempDir Path directory) {
    int rows = 10_000;
    int rowBytes = 200;
    int changes = 100;
    File file = directory.resolve("rows.mv").toFile();
    try (WriterRegistryStore store = new MvEngine().open(directory)) {
      IntStream.range(0, rows).forEach(i -> put(store, "row " + i, rowBytes));
    }
    long before = file.length();

    try (WriterRegistryStore store = new MvEngine().open(directory)) {
      IntStream.range(0, changes).forEach(i -> put(store, "row " + i * rows / changes, rowBytes));
    }

    assertThat((file.length() - before) / changes).isLessThan(16L * rowBytes);
  }

  private static void put(WriterRegistryStore store, String key, int bytes) {
    store.commit(Map.of(Bytes.utf8(key), Optional.of(Bytes.wrap(new byte[bytes]))));
  }
}
