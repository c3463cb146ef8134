// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.StoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MvEngineTest extends StoreContract {
  /** Of 1 MiB each. Two commits of them exceed the page cache. */
  private static final int LARGE_ROWS = 48;

  @Override
  protected Engine engine() {
    return new MvEngine();
  }

  @Override
  protected boolean survivesCrashes() {
    return false;
  }

  /** Each commit is written in several parts, which must not reuse the space that a scan needs. */
  @Test
  void a_scan_that_starts_during_a_large_commit_outlasts_later_ones(@TempDir Path home) {
    try (WriterRegistryStore store = engine().open(home)) {
      commitLargeRows(store, 0);
      CompletableFuture<Void> second = CompletableFuture.runAsync(() -> commitLargeRows(store, 1));
      awaitGrowth(home.resolve("rows.mv"), second);

      List<Byte> seen = new ArrayList<>();
      store.scan(
          Bytes.EMPTY,
          (key, row) -> {
            if (seen.isEmpty()) {
              second.join();
              commitLargeRows(store, 2);
              commitLargeRows(store, 3);
            }
            return seen.add(row.toArray()[0]);
          });

      assertThat(seen).hasSize(LARGE_ROWS).containsOnly(seen.get(0));
    }
  }

  private static void commitLargeRows(WriterRegistryStore store, int content) {
    byte[] row = new byte[1 << 20];
    row[0] = (byte) content;
    Map<Bytes, Optional<Bytes>> changes = new HashMap<>();
    for (int n = 0; n < LARGE_ROWS; n++) {
      changes.put(Bytes.utf8("row" + n), Optional.of(Bytes.wrap(row)));
    }
    store.commit(changes);
  }

  /** Waits until the file holds a good part of a second commit. */
  private static void awaitGrowth(Path file, Future<?> commit) {
    while (file.toFile().length() < (LARGE_ROWS << 20) * 3 / 2 && !commit.isDone()) {
      Thread.onSpinWait();
    }
  }

  @Test
  void a_store_is_not_created_through_a_symlink(@TempDir Path home) throws IOException {
    Path target = home.resolve("elsewhere");
    Files.createSymbolicLink(home.resolve("rows.mv"), target);

    assertThatThrownBy(() -> engine().open(home)).isInstanceOf(Fault.class);

    assertThat(target).doesNotExist();
  }
}
