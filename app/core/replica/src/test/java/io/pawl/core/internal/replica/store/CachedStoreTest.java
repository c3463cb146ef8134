// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class CachedStoreTest {
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");

  private final ObservedStore engine = new ObservedStore();
  private final CachedStore cache = new CachedStore(engine);

  /** Counts reads, and runs a queued step right after each read or commit to force a race. */
  private static final class ObservedStore implements WriterRegistryStore {
    private final InMemoryStore rows = new InMemoryStore();
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private int reads;

    @Override
    public Optional<Bytes> get(Bytes key) {
      reads++;
      Optional<Bytes> row = rows.get(key);
      Optional.ofNullable(steps.poll()).ifPresent(Runnable::run);
      return row;
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {
      rows.commit(changes);
      Optional.ofNullable(steps.poll()).ifPresent(Runnable::run);
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      rows.scan(from, visitor);
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }

  @Property
  void cached_reads_match_the_underlying_store(@ForAll List<@IntRange(max = 26) Integer> actions) {
    InMemoryStore plain = new InMemoryStore();
    CachedStore cached = new CachedStore(plain);
    for (int action : actions) {
      Bytes key = Bytes.utf8("key" + action % 3);
      switch (action / 3 % 3) {
        case 0 -> cached.commit(Map.of(key, Optional.of(Bytes.utf8("row" + action))));
        case 1 -> cached.commit(Map.of(key, Optional.empty()));
        default -> assertThat(cached.get(key)).isEqualTo(plain.get(key));
      }
    }
  }

  @Test
  void a_commit_updates_a_cached_row_without_another_engine_read() {
    assertThat(cache.get(A)).isEmpty();
    cache.commit(Map.of(A, Optional.of(B)));

    assertThat(cache.get(A)).contains(B);
    assertThat(engine.reads).isOne();
  }

  @Test
  void a_reader_never_sees_a_partial_commit() {
    assertThat(cache.get(A)).isEmpty();
    List<Optional<Bytes>> seen = new ArrayList<>();
    engine.steps.add(() -> seen.addAll(List.of(cache.get(B), cache.get(A))));

    cache.commit(Map.of(A, Optional.of(A), B, Optional.of(B)));

    assertThat(seen).containsExactly(Optional.of(B), Optional.of(A));
  }

  @Test
  void a_read_that_races_with_a_commit_does_not_cache_the_stale_row() {
    engine.steps.add(() -> cache.commit(Map.of(A, Optional.of(B))));

    assertThat(cache.get(A)).isEmpty();
    assertThat(cache.get(A)).contains(B);
  }

  @Test
  void the_cache_is_bounded_in_bytes() {
    Optional<Bytes> row = Optional.of(Bytes.wrap(new byte[32 << 10]));
    List<Bytes> keys = IntStream.range(0, 1024).mapToObj(i -> Bytes.utf8("key" + i)).toList();
    keys.forEach(key -> cache.commit(Map.of(key, row)));
    keys.forEach(cache::get);
    engine.reads = 0;

    // Nothing enters the cache during a commit, so these reads evict nothing.
    engine.steps.add(() -> keys.forEach(cache::get));
    cache.commit(Map.of());

    assertThat(engine.reads).isBetween(512, 600);
  }

  @Test
  void the_cache_shrinks_at_the_commit_after_its_limit_has_fallen() {
    AtomicLong limit = new AtomicLong(CachedStore.BASE_BYTES);
    CachedStore shrinking = new CachedStore(engine, limit::get);
    shrinking.commit(Map.of(A, Optional.of(B)));
    assertThat(shrinking.getIfCached(A)).isEmpty();
    assertThat(shrinking.get(A)).contains(B);
    assertThat(shrinking.getIfCached(A)).contains(B);

    limit.set(0);
    shrinking.commit(Map.of());

    assertThat(shrinking.getIfCached(A)).isEmpty();
  }
}
