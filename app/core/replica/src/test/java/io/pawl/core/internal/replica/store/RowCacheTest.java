// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class RowCacheTest {
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");

  private final InMemoryStore engine = new InMemoryStore();
  private final RowCache cache = new RowCache(LocalStore.BASE_CACHE_BYTES);

  /** One of these runs right after each read or commit of the engine, to force a race. */
  private final Deque<Runnable> steps = new ArrayDeque<>();

  private int reads;

  private Optional<Bytes> get(Bytes key) {
    return cache.get(key, this::load);
  }

  private Optional<Bytes> load(Bytes key) {
    reads++;
    Optional<Bytes> row = engine.get(key);
    runNextStep();
    return row;
  }

  private void commit(Map<Bytes, Optional<Bytes>> changes) {
    cache.update(
        changes,
        () -> {
          engine.commit(changes);
          runNextStep();
        });
  }

  private void runNextStep() {
    Optional.ofNullable(steps.poll()).ifPresent(Runnable::run);
  }

  @Property
  void cached_reads_match_the_underlying_store(@ForAll List<@IntRange(max = 26) Integer> actions) {
    for (int action : actions) {
      Bytes key = Bytes.utf8("key" + action % 3);
      switch (action / 3 % 3) {
        case 0 -> commit(Map.of(key, Optional.of(Bytes.utf8("row" + action))));
        case 1 -> commit(Map.of(key, Optional.empty()));
        default -> assertThat(get(key)).isEqualTo(engine.get(key));
      }
    }
  }

  @Test
  void a_commit_updates_a_cached_row_without_another_engine_read() {
    assertThat(get(A)).isEmpty();
    commit(Map.of(A, Optional.of(B)));

    assertThat(get(A)).contains(B);
    assertThat(reads).isOne();
  }

  @Test
  void the_key_ring_is_the_only_large_row_that_is_cached() {
    Optional<Bytes> large = Optional.of(Bytes.wrap(new byte[1 << 20]));
    commit(Map.of(A, large, KeyRingCodec.KEY, large));

    assertThat(get(A)).isEqualTo(get(KeyRingCodec.KEY));

    assertThat(cache.getIfCached(A)).isEmpty();
    assertThat(cache.getIfCached(KeyRingCodec.KEY)).isPresent();
  }

  @Test
  void a_reader_never_sees_a_partial_commit() {
    assertThat(get(A)).isEmpty();
    List<Optional<Bytes>> seen = new ArrayList<>();
    steps.add(() -> seen.addAll(List.of(get(B), get(A))));

    commit(Map.of(A, Optional.of(A), B, Optional.of(B)));

    assertThat(seen).containsExactly(Optional.of(B), Optional.of(A));
  }

  @Test
  void a_read_that_races_with_a_commit_does_not_cache_the_stale_row() {
    steps.add(() -> commit(Map.of(A, Optional.of(B))));

    assertThat(get(A)).isEmpty();
    assertThat(get(A)).contains(B);
  }

  @Test
  void the_cache_is_bounded_in_bytes() {
    Optional<Bytes> row = Optional.of(Bytes.wrap(new byte[32 << 10]));
    List<Bytes> keys = IntStream.range(0, 1024).mapToObj(i -> Bytes.utf8("key" + i)).toList();
    keys.forEach(key -> commit(Map.of(key, row)));
    keys.forEach(this::get);
    reads = 0;

    // Nothing enters the cache during a commit, so these reads evict nothing.
    steps.add(() -> keys.forEach(this::get));
    commit(Map.of());

    assertThat(reads).isBetween(512, 600);
  }

  @Test
  void the_cache_shrinks_once_its_limit_has_fallen() {
    commit(Map.of(A, Optional.of(B)));
    assertThat(cache.getIfCached(A)).isEmpty();
    assertThat(get(A)).contains(B);
    assertThat(cache.getIfCached(A)).contains(B);

    cache.resize(0);

    assertThat(cache.getIfCached(A)).isEmpty();
  }
}
