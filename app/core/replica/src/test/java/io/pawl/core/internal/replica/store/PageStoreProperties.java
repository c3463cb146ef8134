// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import com.google.common.collect.Range;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Compares the store with a sorted map, through flushes, crashes and rewrites, and with readers.
final class PageStoreProperties {
  enum Action {
    COMMIT,
    FLUSH_IF_DUE,
    SYNC,
    OPEN_VIEW,
    OPEN_DURABLE_VIEW,
    CLOSE_VIEW,
    SCRUB,
    RESTART,
    CRASH,
    REWRITE
  }

  /// The seed decides the details, such as the changes of a commit.
  record Step(Action action, long seed) {}

  private record Reader(ReadView view, NavigableMap<Bytes, Bytes> rows) {}

  @Property
  void the_store_and_its_views_behave_like_a_sorted_map_and_its_copies(
      @ForAll("steps") List<Step> steps) {
    ModelStore model = new ModelStore();
    List<Reader> readers = new ArrayList<>();
    for (Step step : steps) {
      Random random = new Random(step.seed());
      take(step.action(), model, readers, random);
      try (ReadView latest = model.store.view()) {
        verify(new Reader(latest, model.rows()), random);
      }
      readers.forEach(reader -> verifyUnchanged(reader, random));
      Bytes key = ModelStore.key(random.nextInt(ModelStore.KEYS));
      assertThat(model.store.get(key)).isEqualTo(Optional.ofNullable(model.rows().get(key)));
    }
    closeAll(readers);
    verifyNoPageLeaks(model);
    assertThat(model.failures).isEmpty();
  }

  private static void take(Action action, ModelStore model, List<Reader> readers, Random random) {
    switch (action) {
      case COMMIT -> model.commit(ModelStore.randomChanges(random));
      case FLUSH_IF_DUE -> model.store.flushIfDue();
      case SYNC -> model.sync();
      case OPEN_VIEW -> readers.add(new Reader(model.store.view(), model.rows()));
      case OPEN_DURABLE_VIEW -> readers.add(new Reader(model.store.durableView(), model.rows()));
      case CLOSE_VIEW -> {
        if (!readers.isEmpty()) {
          readers.remove(random.nextInt(readers.size())).view().close();
        }
      }
      case SCRUB -> model.store.scrub(bytes -> {});
      case RESTART -> {
        readers.clear();
        model.restart();
      }
      case CRASH -> {
        readers.clear();
        model.crash(random);
      }
      case REWRITE -> {
        model.changeRing();
        model.store.rewriteIfOutdated(
            ModelStore.pacer(
                () -> model.commit(ModelStore.randomChanges(random)),
                () -> {
                  readers.forEach(reader -> verifyUnchanged(reader, random));
                  closeAll(readers);
                }));
      }
    }
  }

  private static void closeAll(List<Reader> readers) {
    readers.forEach(reader -> reader.view().close());
    readers.clear();
  }

  private static void verifyUnchanged(Reader reader, Random random) {
    try {
      verify(reader, random);
    } catch (AssertionError | Fault e) {
      throw new AssertionError("The state of an open view must not change.", e);
    }
  }

  private static void verify(Reader reader, Random random) {
    assertThat(TestStates.rows(reader.view())).isEqualTo(reader.rows());

    Bytes one = ModelStore.key(random.nextInt(ModelStore.KEYS));
    Bytes other = ModelStore.key(random.nextInt(ModelStore.KEYS));
    assertThat(reader.view().get(one)).isEqualTo(Optional.ofNullable(reader.rows().get(one)));

    Range<Bytes> range = Range.closedOpen(Comparators.min(one, other), Comparators.max(one, other));
    NavigableSet<Bytes> keys = Sets.subSet(reader.rows().navigableKeySet(), range);
    assertThat(keysOf(reader, range, Direction.ASCENDING)).isEqualTo(List.copyOf(keys));
    assertThat(keysOf(reader, range, Direction.DESCENDING))
        .isEqualTo(List.copyOf(keys.descendingSet()));
  }

  private static List<Bytes> keysOf(Reader reader, Range<Bytes> range, Direction direction) {
    return Streams.stream(reader.view().rows(range, direction)).map(FoundRow::key).toList();
  }

  private static void verifyNoPageLeaks(ModelStore model) {
    model.commit(Maps.toMap(model.rows().keySet(), key -> Optional.empty()));
    model.sync();
    assertThat(TestStates.rows(model.disk.engineRows()).keySet())
        .as("What the engine holds once every row is removed")
        .containsExactly(Bytes.utf8("root"), Bytes.utf8("store"));
  }

  @Provide
  Arbitrary<List<Step>> steps() {
    Arbitrary<Action> actions =
        Arbitraries.oneOf(Arbitraries.just(Action.COMMIT), Arbitraries.of(Action.class));
    return Combinators.combine(actions, Arbitraries.longs()).as(Step::new).list().ofMaxSize(40);
  }
}
