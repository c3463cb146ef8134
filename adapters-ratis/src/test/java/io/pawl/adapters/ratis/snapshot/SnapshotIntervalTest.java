// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import static io.pawl.ports.log.LogSettings.AUTOMATIC_SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotIntervalTest {
  private static final long GIB = 1L << 30;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 10, 100})
  void a_writes_share_of_a_large_snapshot_is_constant(long gib) {
    LogLimit limit = LogLimit.after(gib * GIB, AUTOMATIC_SNAPSHOTS, /* heapBytes= */ gib * GIB);

    assertThat(gib * GIB / limit.bytes()).isEqualTo(4);
    assertThat(gib * GIB / limit.entries()).isEqualTo(4096);
  }

  @Test
  void the_heap_limits_the_number_of_entries() {
    LogLimit limit = LogLimit.after(100 * GIB, AUTOMATIC_SNAPSHOTS, /* heapBytes= */ GIB / 2);

    assertThat(limit.entries()).isBetween(350_000L, 360_000L);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 200_000, 5_000_000})
  void an_explicit_number_of_entries_applies_at_any_size(long entries) {
    assertThat(LogLimit.after(10 * GIB, entries, /* heapBytes= */ GIB).entries())
        .isEqualTo(entries);
  }
}
