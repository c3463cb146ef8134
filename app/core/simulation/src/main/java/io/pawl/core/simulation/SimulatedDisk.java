// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.LossyStore;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Holds a member's store, which outlives its processes. It wraps each generation in a
/// [LossyStore], which can undo the commits that were not synced. A simulated crash therefore loses
/// exactly the same commits on every engine.
final class SimulatedDisk implements StoreLocation {
  /// The prefix of the rows that list the pages that are yet to be deleted. It must equal
  /// `Garbage.LISTS`, which is not visible here.
  private static final Bytes GARBAGE_LISTS = Bytes.utf8("replaced:");

  private final String engine;
  private final StoreLocation files;
  private Optional<LossyStore> current = Optional.empty();
  private Optional<LossyStore> next = Optional.empty();

  SimulatedDisk(String engine, StoreLocation files) {
    this.engine = engine;
    this.files = files;
  }

  String engine() {
    return engine;
  }

  /// Loses any number of the latest commits that the open store has not synced.
  void loseUnsyncedCommits(RandomGenerator random) {
    current.ifPresent(store -> store.lose(random.nextInt(store.unsyncedCommits() + 1)));
  }

  /// Checks that the engine really deletes rows. One that drops deletions would not affect any
  /// read, but would fill the disk. Call this just after opening the store, which deletes all
  /// garbage.
  void checkNoGarbage() {
    current.ifPresent(store ->
        store.scan(
            GARBAGE_LISTS,
            (key, _) -> {
              if (key.startsWith(GARBAGE_LISTS)) {
                throw new AssertionError("A store keeps garbage on %s.".formatted(engine));
              }
              return false;
            }));
  }

  /// Copies the current generation to an empty disk. Both stores must be closed.
  void copyTo(SimulatedDisk other) {
    files.openCurrent().ifPresent(source -> copy(source, other.files));
  }

  private static void copy(WriterRegistryStore source, StoreLocation location) {
    try (source;
        WriterRegistryStore target = location.createNext()) {
      source.scan(
          Bytes.EMPTY,
          (key, row) -> {
            target.commit(Map.of(key, Optional.of(row)));
            return true;
          });
    }
    location.switchToNext();
  }

  @Override
  public Optional<WriterRegistryStore> openCurrent() {
    current = files.openCurrent().map(LossyStore::new);
    return current.map(WriterRegistryStore.class::cast);
  }

  @Override
  public WriterRegistryStore createNext() {
    next = Optional.of(new LossyStore(files.createNext()));
    return next.get();
  }

  @Override
  public void switchToNext() {
    files.switchToNext();
    current = next;
  }

  @Override
  public void deleteOthers() {
    files.deleteOthers();
  }

  @Override
  public void deleteAll() {
    files.deleteAll();
    current = Optional.empty();
  }
}
