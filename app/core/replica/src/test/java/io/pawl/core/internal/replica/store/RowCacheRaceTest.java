// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.Race;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Races readers against commits that each store their number in two rows. */
final class RowCacheRaceTest {
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");
  private static final int COMMITS = 3000;

  private final InMemoryStore engine = new InMemoryStore();
  private final RowCache cache = new RowCache(LocalStore.BASE_CACHE_BYTES);

  @Test
  void no_reader_sees_half_of_a_commit_or_caches_a_stale_row() {
    Race.repeat(
        3,
        () -> {
          commit(0);
          Race.run(this::commitAll, () -> readUntilLast(A, B), () -> readUntilLast(B, A));
        });
  }

  private void commitAll() {
    for (int number = 1; number <= COMMITS; number++) {
      commit(number);
      assertThat(read(A)).isEqualTo(number);
    }
  }

  private void commit(int number) {
    Optional<Bytes> row = Optional.of(Rows.u64(number));
    Map<Bytes, Optional<Bytes>> changes = Map.of(A, row, B, row);
    cache.update(changes, () -> engine.commit(changes));
  }

  private void readUntilLast(Bytes first, Bytes second) {
    long seen = 0;
    while (seen < COMMITS) {
      seen = read(first);
      assertThat(read(second)).isGreaterThanOrEqualTo(seen);
    }
  }

  private long read(Bytes key) {
    return Rows.number(cache.get(key, engine::get).orElseThrow());
  }
}
