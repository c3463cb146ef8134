// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.StoreAssertions.assertFault;
import static io.pawl.ports.testkit.StoreAssertions.assertGet;
import static io.pawl.ports.testkit.StoreAssertions.assertRows;
import static io.pawl.ports.testkit.StoreAssertions.assertVisited;
import static io.pawl.ports.testkit.StoreAssertions.show;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import org.junit.jupiter.api.Test;

/**
 * The contract tests for {@link WriterRegistryStore}. The test class of each engine extends this
 * class. {@code docs/how-to/add-a-storage-engine.md} explains the rules.
 */
public abstract class StoreContract extends StoreFilesContract {
  @Test
  void get_returns_the_latest_row_until_it_is_deleted() {
    try (WriterRegistryStore store = open()) {
      assertGet(store, bytes("key"), Optional.empty());
      put(store, "key", "old");
      put(store, "key2", "other");
      put(store, "key", "new");
      assertGet(store, bytes("key"), Optional.of(bytes("new")));

      store.commit(Map.of(bytes("key"), Optional.empty(), bytes("none"), Optional.empty()));

      assertGet(store, bytes("key"), Optional.empty());
      assertRows("a deletion", rows(store), Map.of(bytes("key2"), bytes("other")));
    }
  }

  @Test
  void an_empty_row_is_not_a_missing_row() {
    try (WriterRegistryStore store = open()) {
      put(store, "empty", "");

      assertGet(store, bytes("empty"), Optional.of(Bytes.EMPTY));
      assertRows("a commit", rows(store), Map.of(bytes("empty"), Bytes.EMPTY));
    }
  }

  @Test
  void a_scan_visits_keys_in_unsigned_lexicographic_order() {
    List<Bytes> keys =
        List.of("00", "0001", "01", "7f", "7fff", "80", "8000", "ff", "ff00", "ffff").stream()
            .map(Bytes::ofHex)
            .toList();
    try (WriterRegistryStore store = open()) {
      keys.forEach(key -> store.commit(Map.of(key, Optional.of(key))));

      for (int first = 0; first < keys.size(); first++) {
        List<Bytes> seen = new ArrayList<>();
        store.scan(keys.get(first), (key, row) -> seen.add(row));
        assertVisited(
            "A scan from " + show(keys.get(first)), seen, keys.subList(first, keys.size()));
      }
      List<Bytes> afterMissing = new ArrayList<>();
      store.scan(Bytes.ofHex("7f80"), (key, row) -> afterMissing.add(key));
      assertVisited(
          "A scan from the missing key 0x7f80", afterMissing, keys.subList(4, keys.size()));
    }
  }

  @Test
  void a_scan_stops_when_its_visitor_returns_false() {
    try (WriterRegistryStore store = open()) {
      List.of("a", "b", "c", "d").forEach(key -> put(store, key, key));
      List<Bytes> seen = new ArrayList<>();

      store.scan(bytes("b"), (key, row) -> seen.add(key) && seen.size() < 2);

      assertVisited(
          "A scan that was stopped at its second row", seen, List.of(bytes("b"), bytes("c")));
    }
  }

  @Test
  void a_scan_sees_a_consistent_snapshot() throws Exception {
    try (WriterRegistryStore store = open()) {
      SummedRows rows = new SummedRows();
      rows.commitTo(store);
      SummedRows.assertConsistent(store, () -> rows.commitTo(store));

      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(
              () -> {
                for (int n = 0; n < 400; n++) {
                  rows.commitTo(store);
                }
              });
      do {
        SummedRows.assertConsistent(store, () -> {});
      } while (!writer.isDone());
      writer.get();
    }
  }

  @Test
  void a_closed_store_rejects_further_use() {
    WriterRegistryStore store = open();
    put(store, "a", "1");
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> reader =
        CompletableFuture.runAsync(
            () -> {
              while (!done.get()) {
                store.scan(Bytes.EMPTY, (key, row) -> store.get(key).isPresent());
              }
            });
    try {
      store.close();
      store.close();

      assertFault(StoreError.STORE_CLOSED, "get() after close()", () -> store.get(bytes("a")));
      assertFault(StoreError.STORE_CLOSED, "scan() after close()", () -> rows(store));
      assertFault(StoreError.STORE_CLOSED, "commit() after close()", () -> put(store, "a", "2"));
      assertFault(StoreError.STORE_CLOSED, "sync() after close()", store::sync);
      assertThatThrownBy(() -> Deadline.join(reader))
          .as("a read that was running during close()")
          .hasCauseInstanceOf(Fault.class)
          .hasMessageContaining("STORE_CLOSED");
    } finally {
      done.set(true);
    }
  }

  @Test
  void an_interrupted_thread_can_use_a_store() {
    SummedRows rows = new SummedRows();
    try (WriterRegistryStore store = open()) {
      rows.commitTo(store);
      store.sync();
    }
    try (WriterRegistryStore store = open()) {
      Thread.currentThread().interrupt();
      assertThat(store.get(bytes("sum"))).isPresent();
      for (int n = 0; n < 200; n++) {
        rows.commitTo(store);
      }
      store.sync();
      SummedRows.assertConsistent(store, () -> {});
      assertThat(Thread.interrupted())
          .withFailMessage("The store cleared the thread's interrupt flag.")
          .isTrue();

      SummedRows.assertConsistent(store, () -> {});
    }
  }

  /** The action that follows a commit. */
  enum Then {
    COMMIT,
    SYNC,
    REOPEN
  }

  record Step(Map<Bytes, Optional<Bytes>> changes, Then then) {
    @Override
    public String toString() {
      List<String> rows =
          changes.entrySet().stream()
              .map(change -> show(change.getKey()) + " -> " + show(change.getValue()))
              .toList();
      return "commit " + rows + (then == Then.COMMIT ? "" : ", then " + then);
    }
  }

  @Provide
  Arbitrary<List<Step>> histories() {
    Arbitrary<Bytes> keys =
        Arbitraries.of((byte) 0, (byte) 1, Byte.MAX_VALUE, Byte.MIN_VALUE, (byte) -1)
            .array(byte[].class)
            .ofMinSize(1)
            .ofMaxSize(3)
            .map(Bytes::copyOf);
    Arbitrary<Bytes> rows = Arbitraries.bytes().array(byte[].class).ofMaxSize(9).map(Bytes::copyOf);
    Arbitrary<Then> then =
        Arbitraries.frequency(
            Tuple.of(8, Then.COMMIT), Tuple.of(1, Then.SYNC), Tuple.of(1, Then.REOPEN));
    return Combinators.combine(Arbitraries.maps(keys, rows.optional(0.7)).ofMaxSize(9), then)
        .as(Step::new)
        .list()
        .ofMaxSize(20);
  }

  @Property
  void the_store_behaves_like_a_sorted_map(@ForAll("histories") List<Step> history)
      throws IOException {
    Path directory = Files.createTempDirectory("pawl-store");
    NavigableMap<Bytes, Bytes> expected = new TreeMap<>();
    WriterRegistryStore store = engine().open(directory);
    try {
      for (Step step : history) {
        store.commit(step.changes);
        step.changes.forEach(
            (key, row) ->
                row.ifPresentOrElse(
                    present -> expected.put(key, present), () -> expected.remove(key)));
        if (step.then == Then.SYNC) {
          store.sync();
        } else if (step.then == Then.REOPEN) {
          store.close();
          store = engine().open(directory);
        }
        Map<Bytes, Bytes> actual = rows(store);
        assertRows(step.toString(), actual, expected);
        assertVisited("A scan", actual.keySet(), expected.keySet());
        for (Bytes key : step.changes.keySet()) {
          assertGet(store, key, Optional.ofNullable(expected.get(key)));
        }
      }
    } finally {
      store.close();
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
