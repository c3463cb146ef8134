// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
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
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MvEngineTest extends StoreContract {
  /// Of 1 MiB each. Two commits of them exceed the page cache.
  private static final int LARGE_ROWS = 48;

  private static final String ROTTEN_NAME = "key-0501";
  private static final Bytes ROTTEN_KEY = Bytes.utf8(ROTTEN_NAME);

  @Override
  protected Engine engine() {
    return new MvEngine();
  }

  @Override
  protected boolean survivesCrashes() {
    return false;
  }

  /// Each commit is written in several parts, which must not reuse the space that a scan needs.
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

  @Test
  void a_store_survives_a_crash_until_its_first_commit(@TempDir Path home, @TempDir Path crashes)
      throws IOException {
    Bytes key = Bytes.utf8("key");
    try (WriterRegistryStore store = engine().open(home)) {
      store.commit(Map.of(key, Optional.of(key)));
    }
    byte[] closed = Files.readAllBytes(home.resolve("rows.mv"));
    engine().open(home).close();
    assertThat(home.resolve("rows.mv")).hasBinaryContent(closed);

    try (WriterRegistryStore store = engine().open(home)) {
      store.scan(Bytes.EMPTY, (each, row) -> true);
      copy(home, crashes.resolve("read"));
      store.commit(Map.of(key, Optional.empty()));
      copy(home, crashes.resolve("written"));
    }

    try (WriterRegistryStore store = engine().open(crashes.resolve("read"))) {
      assertThat(store.get(key)).contains(key);
    }
    assertCorrupted(() -> engine().open(crashes.resolve("written")));
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    for (Path file : MoreFiles.listFiles(from)) {
      Files.copy(file, to.resolve(file.getFileName()));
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

  /// Waits until the file holds a good part of a second commit.
  private static void awaitGrowth(Path file, Future<?> commit) {
    while (file.toFile().length() < (LARGE_ROWS << 20) * 3 / 2 && !commit.isDone()) {
      Thread.onSpinWait();
    }
  }

  @Test
  void a_key_that_rots_in_an_open_store_is_not_reported_as_absent(@TempDir Path home)
      throws IOException {
    try (WriterRegistryStore store = openWithRottenKey(home)) {
      assertCorrupted(() -> store.get(ROTTEN_KEY));
    }

    assertCorrupted(() -> engine().open(home));
  }

  @Test
  void every_failure_after_a_commit_has_found_corruption_reports_it(@TempDir Path home)
      throws IOException {
    try (WriterRegistryStore store = openWithRottenKey(home)) {
      assertCorrupted(() -> store.commit(Map.of(ROTTEN_KEY, Optional.empty())));
      assertCorrupted(() -> store.scan(Bytes.EMPTY, (key, row) -> true));
    }

    assertCorrupted(() -> engine().open(home));
  }

  @Test
  void corruption_that_was_never_read_prevents_a_clean_shutdown(@TempDir Path home)
      throws IOException {
    WriterRegistryStore store = openWithRottenKey(home);

    assertCorrupted(store::close);
    assertCorrupted(() -> engine().open(home));
  }

  /// Opens a store with an empty cache, and then flips a bit of one key in its file.
  private WriterRegistryStore openWithRottenKey(Path home) throws IOException {
    try (WriterRegistryStore store = engine().open(home)) {
      for (int n = 0; n < 1000; n++) {
        Bytes key = Bytes.utf8("key-%04d".formatted(n));
        store.commit(Map.of(key, Optional.of(Bytes.wrap(new byte[200]))));
      }
    }
    WriterRegistryStore store = engine().open(home);
    Path file = home.resolve("rows.mv");
    byte[] content = Files.readAllBytes(file);
    content[new String(content, ISO_8859_1).indexOf(ROTTEN_NAME)] ^= 1;
    Files.write(file, content);
    return store;
  }

  private static void assertCorrupted(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            Fault.class,
            fault -> assertThat(fault.sentinel()).isEqualTo(StoreError.STORE_CORRUPTED));
  }

  @Test
  void a_store_is_not_created_through_a_symlink(@TempDir Path home) throws IOException {
    Path target = home.resolve("elsewhere");
    Files.createSymbolicLink(home.resolve("rows.mv"), target);

    assertThatThrownBy(() -> engine().open(home)).isInstanceOf(Fault.class);

    assertThat(target).doesNotExist();
  }
}
