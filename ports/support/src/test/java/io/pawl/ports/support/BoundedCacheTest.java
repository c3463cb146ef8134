// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class BoundedCacheTest {
  private static final int MAX_BYTES = 2000;
  private static final int KEYS = 10;

  /** A value is its own size. */
  private static BoundedCache<Integer> newCache() {
    return new BoundedCache<>(MAX_BYTES, size -> size);
  }

  @Property
  void it_holds_only_the_latest_values_and_only_as_many_as_fit(
      @ForAll List<@IntRange(max = MAX_BYTES) Integer> values) {
    BoundedCache<Integer> cache = newCache();
    Map<Bytes, Integer> latest = new HashMap<>();
    for (int value : values) {
      Bytes key = key(value % KEYS);
      cache.put(key, value);
      latest.put(key, value);

      assertThat(cache.get(key)).isEqualTo(sizeOf(value) <= MAX_BYTES ? value : null);
      Map<Bytes, Integer> cached = Maps.filterKeys(latest, each -> cache.get(each) != null);
      cached.forEach((each, expected) -> assertThat(cache.get(each)).isEqualTo(expected));
      assertThat(cached.values().stream().mapToInt(BoundedCacheTest::sizeOf).sum())
          .isLessThanOrEqualTo(MAX_BYTES);
    }
  }

  @Test
  void an_entry_that_is_being_read_outlasts_a_flood_of_others() {
    BoundedCache<Integer> cache = newCache();
    cache.put(key(0), 0);

    for (int other = 1; other < 100; other++) {
      cache.put(key(other), 0);
      assertThat(cache.get(key(0))).isNotNull();
    }
    assertThat(cache.get(key(1))).isNull();
  }

  @Test
  void removing_an_entry_frees_its_space() {
    BoundedCache<Integer> cache = newCache();
    cache.put(key(0), 0);
    cache.put(key(1), MAX_BYTES / 2);

    assertThat(cache.remove(key(1))).isTrue();
    assertThat(cache.remove(key(1))).isFalse();
    cache.put(key(2), MAX_BYTES / 2);

    assertThat(cache.get(key(0))).isNotNull();
  }

  private static Bytes key(int number) {
    return Bytes.wrap(new byte[] {(byte) number});
  }

  private static int sizeOf(int value) {
    return BoundedCache.ENTRY_OVERHEAD + 1 + value;
  }
}
