// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static io.pawl.secrets.features.TestFeatures.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.TestState;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ChangeCacheTest {
  /** More segments than the cache has room for, even if they are empty. */
  private static final long HEAD = 80_000;

  private static final long LAG = 10_000;

  private final ChangeCache cache =
      new ChangeCache(TestState.bootstrapped(Server.catalogOf(List.of(KV))).view());

  @Test
  void a_full_cache_keeps_the_newest_segments_for_feeds_that_lag() {
    LongStream.range(0, HEAD).forEach(after -> cache.get(after, () -> after + 1));

    assertThat(cachedBetween(HEAD - LAG, HEAD)).isEqualTo(LAG);
    assertThat(cachedBetween(0, LAG)).isZero();
  }

  private long cachedBetween(long from, long to) {
    return LongStream.range(from, to)
        .filter(after -> cache.getIfPresent(after).isPresent())
        .count();
  }
}
