// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.store.WriterRegistryStore.MAX_COMMIT_BYTES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_COMMIT_CHANGES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_KEY_BYTES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_ROW_BYTES;
import static io.pawl.ports.testkit.StoreAssertions.assertFault;
import static io.pawl.ports.testkit.StoreAssertions.assertGet;
import static io.pawl.ports.testkit.StoreAssertions.assertRows;
import static io.pawl.ports.testkit.StoreAssertions.assertVisited;
import static io.pawl.ports.testkit.StoreAssertions.show;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.sun.management.UnixOperatingSystemMXBean;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import org.junit.jupiter.api.Tag;

/// The contract tests for [WriterRegistryStore]. The test class of each engine extends this class.
/// `docs/reference/store-contract.md` explains the rules.
///
/// The text of each rule says why Pawl depends on it. The rules on files, locking and crashes are
/// in the superclass.
@Api(Audience.TESTS)
public abstract class StoreContract extends StoreFilesContract {
  @Rule("The name selects the engine in a node's configuration, and is part of a directory's name.")
  void the_name_is_lowercase_letters_and_digits() {
    assertThat(engine().name()).matches("[a-z0-9]+");
  }

  @Rule("A missing or stale registry row could let a nonce repeat.")
  void get_returns_the_latest_row_until_it_is_deleted() {
    try (WriterRegistryStore store = open()) {
      assertGet(store, bytes("key"), Optional.empty());
      put(store, "key", "old");
      put(store, "key2", "other");
      put(store, "key", "new");
      assertGet(store, bytes("key"), Optional.of(bytes("new")));

      store.commit(Map.of(bytes("key"), Optional.empty(), bytes("none"), Optional.empty()));

      assertGet(store, bytes("key"), Optional.empty());
      assertRows("a deletion", scanAll(store), Map.of(bytes("key2"), bytes("other")));
    }
  }

  @Rule(
      "The library stores an empty list of garbage as an empty row, and must find it to delete it.")
  void an_empty_row_is_not_a_missing_row() {
    try (WriterRegistryStore store = open()) {
      put(store, "empty", "");

      assertGet(store, bytes("empty"), Optional.of(Bytes.EMPTY));
      assertRows("a commit", scanAll(store), Map.of(bytes("empty"), Bytes.EMPTY));
    }
  }

  @Rule(
      "Keys end in a big-endian number. After a crash, the library deletes all pages from one ID on.")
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

  @Rule("A scan of a few bookkeeping rows must not read a million pages.")
  void a_scan_stops_when_its_visitor_returns_false() {
    try (WriterRegistryStore store = open()) {
      List.of("a", "b", "c", "d").forEach(key -> put(store, key, key));
      List<Bytes> seen = new ArrayList<>();

      store.scan(bytes("b"), (key, row) -> seen.add(key) && seen.size() < 2);

      assertVisited(
          "A scan that was stopped at its second row", seen, List.of(bytes("b"), bytes("c")));
    }
  }

  @Rule("A scan of a range stops early, and leaked readers would exhaust the engine.")
  void a_stopped_scan_releases_its_reader() {
    RuntimeException stop = new IllegalStateException("The scan has been stopped.");
    BiPredicate<Bytes, Bytes> throwing =
        (key, row) -> {
          throw stop;
        };
    try (WriterRegistryStore store = open()) {
      put(store, "last", "never visited");
      long filesBefore = openFiles();
      for (int n = 0; n < 1000; n++) {
        store.scan(Bytes.EMPTY, (key, row) -> false);
        assertThatThrownBy(() -> store.scan(Bytes.EMPTY, throwing))
            .as("what a scan throws if its visitor does")
            .isSameAs(stop);
        put(store, "first", "row" + n);
        assertGet(store, bytes("first"), Optional.of(bytes("row" + n)));
      }
      assertThat(openFiles() - filesBefore)
          .as("files that 2,000 stopped scans have left open")
          .isLessThan(500);
    }
  }

  private static long openFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getOpenFileDescriptorCount()
        : 0;
  }

  @Rule("The registry application scans for a snapshot while commits continue.")
  void a_scan_sees_a_consistent_snapshot() {
    try (WriterRegistryStore store = open()) {
      Workload.LARGE.commit(store, 1, 10);
      Workload.LARGE.commitDuringScan(store, 11, 20);
    }
  }

  @Rule("Half a commit could put a position into a snapshot without its registration.")
  void readers_see_all_of_a_commit_or_none() {
    Workload workload = new Workload(5000, 1, Long.BYTES);
    try (WriterRegistryStore store = open()) {
      whileRunning(
          () -> workload.commit(store, 1, 5), () -> workload.assertLookupsAreConsistent(store));
      whileRunning(
          () -> workload.commit(store, 6, 10), () -> workload.assertScanIsConsistent(store));
    }
  }

  /// Threads rarely overlap on a busy machine. One thread therefore sleeps between its lookups,
  /// because each time it wakes up, it preempts the other at a random point.
  @Rule("Requests read on many threads. A wrong row counts as corruption.")
  void concurrent_lookups_return_their_own_rows() {
    try (WriterRegistryStore store = open()) {
      List.of("busy", "napping").forEach(key -> put(store, key, key));
      Runnable nap =
          () -> {
            for (int n = 0; n < 2000; n++) {
              LockSupport.parkNanos(20_000);
              assertGet(store, bytes("napping"), Optional.of(bytes("napping")));
            }
          };
      Bytes busy = bytes("busy");

      whileRunning(nap, () -> assertGet(store, busy, Optional.of(busy)));
    }
  }

  @Rule("A committed entry that the engine rejects halts the member, also after every restart.")
  void the_largest_key_and_row_fit() {
    // The keys differ only in their last byte, which an engine that truncates them would lose.
    Bytes first = bytes("k".repeat(MAX_KEY_BYTES - 1) + "1");
    Bytes second = bytes("k".repeat(MAX_KEY_BYTES - 1) + "2");
    Map<Bytes, Bytes> written = Map.of(first, bytes("r".repeat(MAX_ROW_BYTES)), second, second);
    try (WriterRegistryStore store = open()) {
      store.commit(Maps.transformValues(written, Optional::of));
    }
    try (WriterRegistryStore store = open()) {
      assertRows("a restart", scanAll(store), written);
      written.forEach((key, row) -> assertGet(store, key, Optional.of(row)));
      List<Bytes> seen = new ArrayList<>();
      store.scan(second, (key, row) -> seen.add(key));
      assertVisited("A scan from the last key", seen, List.of(second));
    }
  }

  @Rule("A step of a flush is one commit, and so is installing a snapshot of the registry.")
  @Tag("faults")
  void the_largest_commit_fits() {
    int rowBytes = MAX_COMMIT_BYTES / MAX_COMMIT_CHANGES - Long.BYTES;
    Workload workload = new Workload(MAX_COMMIT_CHANGES - 1, 1, rowBytes);
    try (WriterRegistryStore store = open()) {
      whileRunning(
          () -> workload.commit(store, 1, 1), () -> workload.assertLookupsAreConsistent(store));
      store.sync();

      AtomicInteger found = new AtomicInteger();
      store.scan(Bytes.EMPTY, (key, row) -> found.incrementAndGet() > 0);
      assertThat(found).as("the number of rows after the commit").hasValue(MAX_COMMIT_CHANGES);

      // Those rows fall just short of the limit in bytes. These two reach it, with 1-byte keys.
      Bytes largest = bytes("r".repeat(MAX_ROW_BYTES));
      Bytes rest = bytes("r".repeat(MAX_COMMIT_BYTES - MAX_ROW_BYTES - 2));
      store.commit(Map.of(bytes("a"), Optional.of(largest), bytes("b"), Optional.of(rest)));
      store.sync();
      assertGet(store, bytes("a"), Optional.of(largest));
      assertGet(store, bytes("b"), Optional.of(rest));
    }
  }

  @Rule("Requests may still be reading while the node shuts down.")
  void a_closed_store_rejects_further_use() {
    WriterRegistryStore store = open();
    put(store, "a", "1");
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> reader =
        inBackground(() -> {
          while (!done.get()) {
            store.scan(Bytes.EMPTY, (key, row) -> store.get(key).isPresent());
          }
        });
    try {
      store.close();
      store.close();

      assertFault(StoreError.STORE_CLOSED, "get() after close()", () -> store.get(bytes("a")));
      assertFault(StoreError.STORE_CLOSED, "scan() after close()", () -> scanAll(store));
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

  @Rule("An interrupt closes a FileChannel for all threads. Use a RandomAccessFile instead.")
  void an_interrupted_thread_can_use_a_store() {
    try (WriterRegistryStore store = open()) {
      Workload.LARGE.commit(store, 1, 1);
      store.sync();
    }
    try (WriterRegistryStore store = open()) {
      Thread.currentThread().interrupt();
      assertThat(Workload.positionOf(store)).isOne();
      Workload.LARGE.commit(store, 2, 200);
      store.sync();
      Workload.LARGE.assertScanIsConsistent(store);
      assertThat(Thread.interrupted())
          .withFailMessage("The store cleared the thread's interrupt flag.")
          .isTrue();

      Workload.LARGE.assertScanIsConsistent(store);
    }
  }

  /// The action that follows a commit.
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

  @Property(tries = 30)
  void the_store_behaves_like_a_sorted_map(@ForAll("histories") List<Step> history) {
    try {
      withTimeout(() -> compareWithSortedMap(history));
    } catch (AssertionError | RuntimeException e) {
      throw RuleReport.violation(
          "the_store_behaves_like_a_sorted_map", "Members on different engines must agree.", e);
    }
  }

  private void compareWithSortedMap(List<Step> history) throws IOException {
    Path directory = Files.createTempDirectory("pawl-store");
    NavigableMap<Bytes, Bytes> expected = new TreeMap<>();
    WriterRegistryStore store = engine().open(directory);
    try {
      for (Step step : history) {
        store.commit(step.changes);
        step.changes.forEach((key, row) ->
            row.ifPresentOrElse(present -> expected.put(key, present), () -> expected.remove(key)));
        if (step.then == Then.SYNC) {
          store.sync();
        } else if (step.then == Then.REOPEN) {
          store.close();
          store = engine().open(directory);
        }
        Map<Bytes, Bytes> actual = scanAll(store);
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
