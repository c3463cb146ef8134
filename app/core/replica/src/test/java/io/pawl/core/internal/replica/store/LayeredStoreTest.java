// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static io.pawl.core.internal.replica.RawLedger.storedKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.core.internal.replica.transaction.ApplyListener;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortcuts of a running member's store, with an application's rows. */
final class LayeredStoreTest {
  private static final Bytes ROW = Bytes.utf8("row");
  private static final List<Bytes> KEYS =
      IntStream.range(10, 40).mapToObj(i -> storedKey("k" + i)).toList();
  private static final Range<Bytes> SOME = Range.closedOpen(KEYS.get(1), KEYS.get(4));

  @TempDir Path home;

  private final MovableEngine engine = new MovableEngine();
  private final List<Fault> corruptions = new ArrayList<>();
  private RewritableStore encrypted;
  private LayeredStore store;

  @BeforeEach
  void storeRows() throws IOException {
    Path directory = Files.createDirectory(home.resolve("store"));
    encrypted =
        new RewritableStore(
            new EncryptedEngine(
                engine,
                CommitSlice.CATALOG,
                TestStates.CLUSTER,
                TestStates.KEK,
                TestStates.ENTROPY),
            () -> directory,
            loss -> {});
    store = withCacheOf(Long.MAX_VALUE);
    KEYS.forEach(key -> store.rows().commit(Map.of(key, Optional.of(ROW))));
  }

  private LayeredStore withCacheOf(long maxBytes) {
    return new LayeredStore(
        encrypted, new MonitoredStore(encrypted, corruptions::add, () -> 0), maxBytes);
  }

  @Test
  void keys_are_found_in_both_directions() {
    assertThat(store.firstKey(SOME, Direction.ASCENDING)).contains(KEYS.get(1));
    assertThat(store.firstKey(SOME, Direction.DESCENDING)).contains(KEYS.get(3));
  }

  @Test
  void a_range_ends_before_its_upper_bound_within_a_table_and_across_tables() {
    assertThat(keysIn(SOME)).isEqualTo(KEYS.subList(1, 4));
    assertThat(keysIn(Range.closedOpen(Bytes.utf8("!s"), KEYS.get(2))))
        .isEqualTo(KEYS.subList(0, 2));
  }

  private List<Bytes> keysIn(Range<Bytes> range) {
    List<Bytes> keys = new ArrayList<>();
    store
        .rows()
        .scanRange(range.lowerEndpoint(), range.upperEndpoint(), (key, row) -> keys.add(key));
    return keys;
  }

  @Test
  void a_row_is_cached_once_it_is_read_unless_the_cache_has_no_room() {
    Bytes key = KEYS.get(0);
    LayeredStore uncached = withCacheOf(0);
    assertThat(store.cachedRow(key)).isEmpty();

    assertThat(List.of(store, uncached))
        .allSatisfy(it -> assertThat(it.rows().get(key)).contains(ROW));

    assertThat(store.cachedRow(key)).contains(ROW);
    assertThat(uncached.cachedRow(key)).isEmpty();
  }

  @Test
  void the_rows_and_the_spare_heap_add_up_to_the_row_limit() {
    long heap = Runtime.getRuntime().maxMemory();

    assertThat(encrypted.dataRows()).isEqualTo(5L * KEYS.size());
    assertThat(encrypted.rowLimit() * 256 / 10).isBetween(heap / 6, heap / 3);
    assertThat(RowIndex.limitWhileCopying() * 256 / 10).isBetween(heap * 3 / 20, heap * 3 / 10);
    assertThat(encrypted.spareHeapBytes())
        .isEqualTo((encrypted.rowLimit() - encrypted.dataRows()) * 256 / 10);
  }

  @Test
  void an_unordered_scan_reports_a_missing_row() {
    WriterRegistryStore raw = engine.open(home.resolve("store"));
    Bytes storedKey =
        TestStates.rows(raw).keySet().stream()
            .filter(RowCipher::isEncrypted)
            .findFirst()
            .orElseThrow();
    raw.commit(Map.of(storedKey, Optional.empty()));

    assertThatThrownBy(() -> store.forEachRow((key, row) -> {}))
        .hasMessageStartingWith("STORE_CORRUPTED");
    assertThat(corruptions).hasSize(1);
  }

  @Test
  void an_applications_snapshot_has_the_same_rows_in_another_order() {
    var unused = TestStates.bootstrap(CommitSlice.CATALOG, store.rows(), TestStates.KEK);
    StoreApplier applier =
        new StoreApplier(
            CommitSlice.CATALOG,
            TestStates.CLUSTER,
            store,
            TestStates.KEK::unwrap,
            0,
            version -> {},
            ApplyListener.NONE);

    List<Bytes> inOrder = List.copyOf(TestStates.rows(encrypted).keySet());
    assertThat(keysInSnapshotOf(applier))
        .containsExactlyInAnyOrderElementsOf(inOrder)
        .isNotEqualTo(inOrder);
    assertThat(encrypted.overheadRows()).isPositive();
  }

  private List<Bytes> keysInSnapshotOf(StoreApplier applier) {
    Path file = home.resolve("snapshot");
    applier.writeSnapshot(file);
    List<Bytes> keys = new ArrayList<>();
    SnapshotFile.verify(file, TestStates.KEK::unwrap).forEachRow((key, row) -> keys.add(key));
    return keys;
  }
}
