// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static io.pawl.ports.store.WriterRegistryStore.MAX_COMMIT_BYTES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_COMMIT_CHANGES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_KEY_BYTES;
import static io.pawl.ports.store.WriterRegistryStore.MAX_ROW_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.TestLocation;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whatever the [WriteLimits] allow, a store stays within the limits of [WriterRegistryStore]. Each
/// test takes a store with a member's sizes through one worst case.
final class EngineLimitsTest {
  private static final StoreSizes SIZES = StoreSizes.of(1 << 30, Long.MAX_VALUE);

  private final TestLocation disk = new TestLocation();
  private final LocalStore store = open();

  private int longestKey;
  private int largestRow;
  private int mostBytes;
  private int mostChanges;

  private LocalStore open() {
    return TestStates.open(disk, new StoreSettings(SIZES, failure -> {}, () -> 0));
  }

  @BeforeEach
  void measureTheEngine() {
    disk.beforeRead = this::measureKey;
    disk.beforeCommit = this::measureCommit;
    store.install(TestStates.newRing(KEK, 1), KEK::unwrap, noRows -> {});
  }

  private void measureKey(Bytes key) {
    longestKey = Math.max(longestKey, key.length());
  }

  private void measureCommit(Map<Bytes, Optional<Bytes>> changes) {
    int bytes = 0;
    for (Map.Entry<Bytes, Optional<Bytes>> change : changes.entrySet()) {
      int rowBytes = change.getValue().orElse(Bytes.EMPTY).length();
      measureKey(change.getKey());
      largestRow = Math.max(largestRow, rowBytes);
      bytes += change.getKey().length() + rowBytes;
    }
    mostBytes = Math.max(mostBytes, bytes);
    mostChanges = Math.max(mostChanges, changes.size());
  }

  @AfterEach
  void assertWithinLimits() {
    assertThat(longestKey).as("the longest key").isLessThanOrEqualTo(MAX_KEY_BYTES);
    assertThat(largestRow).as("the largest row").isLessThanOrEqualTo(MAX_ROW_BYTES);
    assertThat(mostBytes).as("the bytes of a commit").isLessThanOrEqualTo(MAX_COMMIT_BYTES);
    assertThat(mostChanges).as("the changes of a commit").isLessThanOrEqualTo(MAX_COMMIT_CHANGES);
  }

  /// The longest keys need the most branches. The largest value has the last key.
  @Test
  void a_step_that_is_almost_full_ends_with_the_largest_value() {
    int cellBytes = TreePage.Cell.inline(new byte[WriteLimits.MAX_KEY_BYTES], Bytes.EMPTY).length();
    List<Bytes> keys = keys(SIZES.stepBytes() / cellBytes + 1, WriteLimits.MAX_KEY_BYTES);
    Map<Bytes, Optional<Bytes>> changes = new HashMap<>(puts(keys, 0));
    changes.putAll(puts(List.of(keys.getLast()), WriteLimits.MAX_ROW_BYTES));

    store.commit(changes);
    store.sync();

    assertThat(largestRow).isEqualTo(MAX_ROW_BYTES);
    assertThat(mostBytes).isGreaterThan(MAX_ROW_BYTES + SIZES.stepBytes());
  }

  @Tag("faults")
  @Test
  void the_largest_command_is_split_into_steps() {
    store.commit(puts(keys(WriteLimits.MAX_CHANGES, Integer.BYTES), 0));
    store.sync();

    // A step of any content must leave room for the largest value.
    assertThat(mostBytes).isLessThan(MAX_COMMIT_BYTES - MAX_ROW_BYTES);
  }

  /// Short keys let a step remove the most values that have a page of their own.
  @Tag("faults")
  @Test
  void the_longest_lists_of_garbage_are_collected_and_recovered() {
    List<Bytes> keys = keys(16_000, Short.BYTES);
    store.commit(puts(keys, SIZES.pageBytes() / 2 + 1));
    store.sync();

    // The view keeps the garbage until after the sync, so that the power cut restores it.
    try (ReadView _ = store.view()) {
      store.commit(Maps.toMap(keys, key -> Optional.empty()));
      store.sync();
    }
    store.flushIfDue();
    assertThat(mostChanges).isGreaterThan(10_000);

    store.abandon();
    disk.cutPower(unsynced -> unsynced);
    assertThat(ModelStore.pagesIn(disk)).hasSizeGreaterThan(keys.size());
    open().close();
    assertThat(ModelStore.pagesIn(disk)).isEmpty();
  }

  /// Returns ascending keys of one length, each of which ends in its index.
  private static List<Bytes> keys(int count, int length) {
    return IntStream.range(0, count).mapToObj(index -> key(index, length)).toList();
  }

  private static Bytes key(int index, int length) {
    ByteBuffer padded = ByteBuffer.allocate(length + Integer.BYTES).putInt(length, index);
    byte[] key = new byte[length];
    padded.get(Integer.BYTES, key);
    return Bytes.wrap(key);
  }

  private static Map<Bytes, Optional<Bytes>> puts(List<Bytes> keys, int valueBytes) {
    Optional<Bytes> value = Optional.of(Bytes.wrap(new byte[valueBytes]));
    return Maps.toMap(keys, key -> value);
  }
}
