// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import io.pawl.core.internal.replica.TestLocation;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The bounds on a store's work and on its disk space.
final class PageStoreTest {
  private static final int ROWS = 4000;
  private static final Bytes VALUE = Bytes.wrap(new byte[400]);

  /// A flush is limited to 64 of about 400 pages.
  private static final StoreSizes SIZES =
      new StoreSizes(
          /* pageBytes= */ 4096,
          /* stepBytes= */ 32 << 10,
          /* memtableBytes= */ 1 << 20,
          /* flushBytes= */ 256 << 10,
          /* heapBytes= */ 0);

  private final TestLocation disk = new TestLocation();
  private final Multiset<String> operations = HashMultiset.create();
  private final Random random = new Random(1);
  private long nanos;

  private static StoreSizes withLargeFlushes(long heapBytes) {
    return new StoreSizes(
        SIZES.pageBytes(), SIZES.stepBytes(), SIZES.memtableBytes(), Long.MAX_VALUE, heapBytes);
  }

  private LocalStore open(StoreSizes sizes) {
    return TestStates.open(disk, new StoreSettings(sizes, failure -> {}, () -> nanos));
  }

  private LocalStore filled(StoreSizes sizes) {
    LocalStore store = open(sizes);
    store.install(
        TestStates.newRing(KEK, 1),
        KEK::unwrap,
        visitor -> IntStream.range(0, ROWS).forEach(i -> visitor.accept(Rows.u64(i), VALUE)));
    disk.beforeOperation = operations::add;
    return store;
  }

  private void updateAnyRow(LocalStore store) {
    store.commit(Map.of(Rows.u64(random.nextInt(ROWS)), Optional.of(VALUE)));
  }

  private int storedPages() {
    return ModelStore.pagesIn(disk).size();
  }

  @Test
  void opening_reads_only_the_header_and_the_checkpoint() {
    filled(SIZES).close();
    operations.clear();

    open(SIZES);

    assertThat(operations.count("get")).isEqualTo(2);
    assertThat(operations).doesNotContain("commit");
  }

  @Test
  void without_help_a_commit_takes_only_a_few_steps_and_the_garbage_stays_within_the_limit() {
    LocalStore store = filled(SIZES);
    int livePages = storedPages();

    for (int i = 0; i < 1000; i++) {
      operations.clear();
      updateAnyRow(store);

      // A step writes its pages, and deletes garbage.
      assertThat(operations.count("commit")).isLessThanOrEqualTo(4);
      // The limit counts only leaves, and each step also replaces a few branches.
      assertThat((storedPages() - livePages) * SIZES.pageBytes())
          .isLessThanOrEqualTo((int) SIZES.flushBytes() * 5 / 4);
    }
  }

  @Test
  void a_commit_does_not_touch_the_engine_if_the_owner_keeps_flushing() {
    LocalStore store = filled(SIZES);

    for (int i = 0; i < 300; i++) {
      operations.clear();
      updateAnyRow(store);
      assertThat(operations).isEmpty();
      store.flushIfDue();
    }
  }

  @Test
  void a_stalled_view_keeps_at_most_one_more_copy_of_the_tree_until_it_is_closed() {
    LocalStore store = filled(SIZES);
    int livePages = storedPages();
    ReadView stalled = store.durableView();

    IntStream.range(0, ROWS).forEach(any -> updateAnyRow(store));
    store.sync();
    assertThat(storedPages()).isBetween(livePages * 3 / 2, livePages * 21 / 10);

    stalled.close();
    store.flushIfDue();
    assertThat(storedPages()).isLessThan(livePages * 11 / 10);
  }

  @Test
  void pages_that_have_shrunk_are_joined() {
    LocalStore store = filled(SIZES);
    int before = storedPages();

    store.commit(removalsOf(IntStream.range(0, ROWS).filter(i -> i % 10 != 0)));
    store.sync();

    assertThat(storedPages()).isLessThan(before / 3);
  }

  @Test
  void the_consumer_of_a_queue_does_not_keep_stepping_over_what_it_has_removed() {
    LocalStore store = filled(withLargeFlushes(/* heapBytes= */ 0));
    store.commit(removalsOf(IntStream.range(0, ROWS / 2)));
    store.flushIfDue();
    assertThat(pagesReadForFirstRow(store)).isGreaterThan(100);

    store.flushIfDue();

    assertThat(pagesReadForFirstRow(store)).isLessThan(10);
  }

  @Test
  void a_backup_that_steps_over_many_removals_causes_no_flush() {
    LocalStore store = filled(withLargeFlushes(/* heapBytes= */ 0));
    store.commit(removalsOf(IntStream.range(0, ROWS / 2)));
    try (ReadView view = store.bulkView()) {
      view.scan(Bytes.EMPTY, (key, row) -> true);
    }
    operations.clear();

    store.flushIfDue();

    assertThat(operations.count("commit")).isZero();
  }

  @Test
  void a_lower_limit_makes_a_commit_flush_what_would_otherwise_stay_in_memory() {
    LocalStore store = filled(StoreSizes.of(/* heapBytes= */ 64 << 20, /* diskBytes= */ 64 << 20));
    operations.clear();
    store.commit(Map.of(Rows.u64(0), Optional.of(Bytes.wrap(new byte[1 << 20]))));
    assertThat(operations.count("commit")).isZero();

    store.limitFlushes(1 << 20);
    store.commit(removalsOf(IntStream.of(1)));

    assertThat(operations.count("commit")).isPositive();
    store.flushIfDue();
    assertThat(operations.count("sync")).isPositive();
  }

  private int pagesReadForFirstRow(LocalStore store) {
    operations.clear();
    store.scan(Bytes.EMPTY, (key, row) -> false);
    return operations.count("get");
  }

  private static Map<Bytes, Optional<Bytes>> removalsOf(IntStream numbers) {
    return Maps.toMap(numbers.mapToObj(Rows::u64).toList(), key -> Optional.empty());
  }

  @Test
  void closing_gives_up_a_slow_flush_and_leaves_the_last_checkpoint() {
    LocalStore store = filled(withLargeFlushes(/* heapBytes= */ 0));
    store.commit(removalsOf(IntStream.range(0, ROWS)));
    disk.beforeOperation =
        operation -> nanos += operation.equals("commit") ? Duration.ofMillis(500).toNanos() : 0;

    store.close();

    assertThat(Duration.ofNanos(nanos)).isBetween(Duration.ofSeconds(4), Duration.ofSeconds(5));
    assertThat(TestStates.rows(open(SIZES))).hasSize(ROWS);
  }

  @Test
  void a_page_is_cached_by_a_lookup_but_not_by_a_backup_and_a_scrub_ignores_the_cache() {
    LocalStore store = filled(withLargeFlushes(/* heapBytes= */ 4 << 20));
    try (ReadView backup = store.durableView()) {
      assertThat(TestStates.rows(backup)).hasSize(ROWS);
    }
    operations.clear();

    for (int i = 0; i < 2; i++) {
      assertThat(store.get(Rows.u64(ROWS / 2))).contains(VALUE);
    }
    assertThat(operations).containsExactly("get");

    assertThat(TestStates.rows(store)).hasSize(ROWS);
    operations.clear();
    store.scrub(bytes -> {});
    assertThat(operations.count("get")).isGreaterThan(storedPages());
  }

  @Test
  void the_cache_has_the_heap_that_the_memtables_are_not_using() {
    // The pages take about 1.8 MB, and the removals below 0.7 MB.
    LocalStore store = filled(withLargeFlushes(/* heapBytes= */ 2 << 20));
    assertThat(pagesReadByRepeatedScan(store)).isZero();

    store.commit(removalsOf(IntStream.range(ROWS, ROWS + 10_000)));
    assertThat(pagesReadByRepeatedScan(store)).isGreaterThan(50);

    store.flushIfDue(); // The scan has asked for a flush.
    assertThat(pagesReadByRepeatedScan(store)).isZero();
  }

  private int pagesReadByRepeatedScan(LocalStore store) {
    assertThat(TestStates.rows(store)).hasSize(ROWS);
    operations.clear();
    assertThat(TestStates.rows(store)).hasSize(ROWS);
    return operations.count("get");
  }

  @Test
  void a_key_of_any_length_can_be_read_or_removed() {
    ModelStore model = new ModelStore();
    Bytes longest = Bytes.wrap(new byte[WriteLimits.MAX_KEY_BYTES]);
    Bytes overlong = Bytes.wrap(new byte[1 << 17]);
    model.commit(Map.of(longest, Optional.of(VALUE), overlong, Optional.empty()));
    model.sync();

    assertThat(model.store.get(longest)).contains(VALUE);
    assertThat(model.store.get(overlong)).isEmpty();

    model.commit(Map.of(longest, Optional.empty()));
    assertThat(model.store.get(longest)).isEmpty();
  }

  @Test
  void one_setting_divides_the_heap_and_the_disk_limits_a_flush() {
    assertThat(StoreSizes.of(100 << 20, 1L << 40))
        .isEqualTo(new StoreSizes(4096, 128 << 10, 40 << 20, 256 << 20, 100 << 20));
    assertThat(StoreSizes.of(1 << 30, 8 << 20))
        .isEqualTo(new StoreSizes(4096, 128 << 10, 64 << 20, 8 << 20, 1 << 30));
    assertThat(StoreSizes.of(0, 0))
        .isEqualTo(new StoreSizes(4096, 128 << 10, 1 << 20, 1 << 20, 2 << 20));
  }
}
