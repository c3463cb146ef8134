// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.Iterables;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/// An attacker without the KEK changes one row of the engine, and keeps its checksums valid.
final class PageTamperingProperties {
  enum Attack {
    DELETE,
    FLIP_BIT,
    TRUNCATE,
    MISPLACE,
    /// Plants a page that had the same ID before a crash.
    STALE,
    /// Plants the same row of another store, which has the same storage key.
    FOREIGN
  }

  @Property(tries = 60)
  void no_read_returns_or_omits_a_row_wrongly_and_a_scrub_finds_the_change(
      @ForAll Attack attack, @ForAll long seed) {
    Random random = new Random(seed);
    ModelStore model = new ModelStore().filled();
    Map<Bytes, Bytes> foreign = engineRowsAfter(model, random);
    model.store.install(
        KeyRing.storedIn(new State(model.store)).orElseThrow(), KEK::unwrap, model.rows()::forEach);
    Map<Bytes, Bytes> stale = lostInCrash(model, random);
    Map<Bytes, Bytes> genuine = engineRowsAfter(model, random);
    model.store.close();

    Map<Bytes, Optional<Bytes>> forgeries = new TreeMap<>();
    for (Map.Entry<Bytes, Bytes> row : genuine.entrySet()) {
      Optional<Bytes> forged =
          switch (attack) {
            case DELETE -> Optional.empty();
            case FLIP_BIT -> Optional.of(flipBit(row.getValue(), random));
            case TRUNCATE ->
                Optional.of(row.getValue().prefix(random.nextInt(row.getValue().length())));
            case MISPLACE -> Optional.of(pick(genuine.values(), random));
            case STALE -> Optional.of(stale.getOrDefault(row.getKey(), row.getValue()));
            case FOREIGN -> Optional.of(foreign.getOrDefault(row.getKey(), row.getValue()));
          };
      if (!forged.equals(Optional.of(row.getValue()))) {
        forgeries.put(row.getKey(), forged);
      }
    }
    Map.Entry<Bytes, Optional<Bytes>> chosen = pick(forgeries.entrySet(), random);
    model.disk.engineRows().commit(Map.of(chosen.getKey(), chosen.getValue()));

    Throwable detection = catchThrowable(() -> readEverythingAndScrub(model));
    assertThat(detection).as("The tampering must be detected").isInstanceOf(Fault.class);
    assertThat(((Fault) detection).sentinel())
        .isIn(StoreError.STORE_CORRUPTED, KekError.KEK_MISMATCH);
  }

  private static Map<Bytes, Bytes> engineRowsAfter(ModelStore model, Random random) {
    model.commit(rewriteOfAll(random));
    model.sync();
    return TestStates.rows(model.disk.engineRows());
  }

  /// Returns pages that were written, but not synced. The store reuses their IDs.
  private static Map<Bytes, Bytes> lostInCrash(ModelStore model, Random random) {
    model.store.commit(rewriteOfAll(random));
    model.store.close();
    Map<Bytes, Bytes> lost = TestStates.rows(model.disk.engineRows());
    lost.keySet().retainAll(model.storedPages());
    model.disk.cutPower(all -> all);
    model.store = model.open();
    return lost;
  }

  /// Changes the values but not their lengths, so that a stale page would fit in its place.
  private static Map<Bytes, Optional<Bytes>> rewriteOfAll(Random random) {
    Map<Bytes, Optional<Bytes>> changes = new TreeMap<>();
    for (int number = 0; number < ModelStore.KEYS; number++) {
      byte[] value = new byte[number % 20 == 0 ? 200 : 8];
      random.nextBytes(value);
      changes.put(ModelStore.key(number), Optional.of(Bytes.wrap(value)));
    }
    return changes;
  }

  private static void readEverythingAndScrub(ModelStore model) {
    LocalStore store = model.open();
    model
        .rows()
        .forEach((key, row) -> unlessCorrupt(() -> assertThat(store.get(key)).contains(row)));
    unlessCorrupt(() -> assertThat(TestStates.rows(store)).isEqualTo(model.rows()));
    store.scrub(bytes -> {});
  }

  private static void unlessCorrupt(Runnable read) {
    try {
      read.run();
    } catch (Fault fault) {
      assertThat(fault.sentinel()).isEqualTo(StoreError.STORE_CORRUPTED);
    }
  }

  private static Bytes flipBit(Bytes original, Random random) {
    byte[] flipped = original.toArray();
    flipped[random.nextInt(flipped.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    return Bytes.wrap(flipped);
  }

  private static <T> T pick(Collection<T> choices, Random random) {
    return requireNonNull(Iterables.get(choices, random.nextInt(choices.size())));
  }
}
