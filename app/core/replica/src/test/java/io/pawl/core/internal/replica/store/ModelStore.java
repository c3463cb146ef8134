// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static io.pawl.core.internal.replica.TestStates.TINY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.core.internal.replica.TestLocation;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/// A store with tiny pages, and every state that it has been in since it was last synced.
final class ModelStore {
  static final int KEYS = 150;

  /// A pacer for a rewrite that needs no pauses.
  static final RewritePacer UNPACED = pacer(() -> {});

  final TestLocation disk = new TestLocation();
  final List<Fault> failures = new CopyOnWriteArrayList<>();
  final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1); // A monotonic clock may overflow.
  LocalStore store = open();

  /// The states that a crash may leave, oldest first.
  private final List<NavigableMap<Bytes, Bytes>> unsynced = new ArrayList<>();

  private int rings = 1;

  ModelStore() {
    KeyRing ring = TestStates.newRing(KEK, 1);
    NavigableMap<Bytes, Bytes> first = new TreeMap<>();
    first.put(KeyRingCodec.KEY, KeyRingCodec.encode(ring));
    store.install(ring, KEK::unwrap, first::forEach);
    unsynced.add(first);
  }

  LocalStore open() {
    return TestStates.open(disk, new StoreSettings(TINY, failures::add, nanos::get));
  }

  /// The rows that the store should have.
  NavigableMap<Bytes, Bytes> rows() {
    return requireNonNull(Iterables.getLast(unsynced));
  }

  /// Keys of different lengths, some of which are prefixes of others, or exceed a page.
  static Bytes key(int number) {
    return Bytes.utf8(number + (number % 37 == 0 ? "-".repeat(300) : ""));
  }

  /// Returns puts and removals, with some values that overflow their page.
  static Map<Bytes, Optional<Bytes>> randomChanges(Random random) {
    Map<Bytes, Optional<Bytes>> changes = new LinkedHashMap<>();
    int percentRemoved = 50 * random.nextInt(3) * random.nextInt(2);
    for (int left = 1 + random.nextInt(random.nextBoolean() ? 4 : 80); left > 0; left--) {
      byte[] value = new byte[random.nextInt(random.nextInt(10) == 0 ? 700 : 20)];
      random.nextBytes(value);
      changes.put(
          key(random.nextInt(KEYS)),
          random.nextInt(100) < percentRemoved ? Optional.empty() : Optional.of(Bytes.wrap(value)));
    }
    return changes;
  }

  void commit(Map<Bytes, Optional<Bytes>> changes) {
    NavigableMap<Bytes, Bytes> next = new TreeMap<>(rows());
    changes.forEach((key, value) -> next.compute(key, (any, old) -> value.orElse(null)));
    unsynced.add(next); // A commit that fails may still take effect.
    store.commit(changes);
  }

  /// Commits enough for a tree of several levels, and leaves some of it in the memtables.
  ModelStore filled() {
    for (int number = 0; number < KEYS; number++) {
      commit(Map.of(key(number), Optional.of(Bytes.utf8("value " + number))));
    }
    return this;
  }

  void changeRing() {
    KeyRing ring = TestStates.newRing(KEK, 1 + 2 * rings++);
    commit(Map.of(KeyRingCodec.KEY, Optional.of(KeyRingCodec.encode(ring))));
  }

  /// Installs other rows, with the current key ring.
  void install(Random random) {
    Bytes ring = requireNonNull(rows().get(KeyRingCodec.KEY));
    NavigableMap<Bytes, Bytes> next = new TreeMap<>(Map.of(KeyRingCodec.KEY, ring));
    for (int i = 0; i < 10; i++) {
      randomChanges(random).forEach((key, value) -> value.ifPresent(it -> next.put(key, it)));
    }
    unsynced.add(next);
    store.install(KeyRingCodec.decode(ring).orElseThrow(), KEK::unwrap, next::forEach);
    keepOnly(next);
  }

  void sync() {
    store.sync();
    keepOnly(rows());
  }

  /// Closes and opens the store, which empties its cache.
  void restart() {
    store.close();
    store = open();
  }

  /// Restarts after a power cut, and checks that a whole state has survived.
  void crash(Random random) {
    store.abandon();
    disk.beforeOperation = operation -> {};
    disk.cutPower(commits -> random.nextInt(commits + 1));
    NavigableMap<Bytes, Bytes> recovered = recover();
    assertThat(unsynced.contains(recovered))
        .withFailMessage("A crash must leave a whole state that has every synced commit.")
        .isTrue();
    assertThat(disk.generations()).isOne();
    keepOnly(recovered);
  }

  private NavigableMap<Bytes, Bytes> recover() {
    try {
      store = open();
      return new TreeMap<>(TestStates.rows(store));
    } catch (Fault fault) {
      throw new AssertionError("A crash must leave a whole state.", fault);
    }
  }

  private void keepOnly(NavigableMap<Bytes, Bytes> state) {
    unsynced.clear();
    unsynced.add(state);
  }

  /// The names of the pages that the engine has.
  List<Bytes> storedPages() {
    return pagesIn(disk);
  }

  static List<Bytes> pagesIn(TestLocation disk) {
    return TestStates.rows(disk.engineRows()).keySet().stream()
        .filter(name -> name.startsWith(Bytes.utf8("page:")))
        .toList();
  }

  /// Returns a pacer that takes the same action before each batch, and while it waits.
  static RewritePacer pacer(Runnable action) {
    return pacer(action, action);
  }

  static RewritePacer pacer(Runnable beforeBatch, Runnable awaitReaders) {
    return new RewritePacer() {
      @Override
      public void beforeBatch() {
        beforeBatch.run();
      }

      @Override
      public void awaitReaders() {
        awaitReaders.run();
      }
    };
  }
}
