// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.LossyStore;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Holds a member's store, which outlives its processes. A crash undoes commits through the storage
/// port, so it loses exactly the same ones on every engine.
final class SimulatedDisk implements StoreLocation {
  /// The prefix of the rows that list a store's replaced pages.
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

  /// Checks a store that has just been opened, and so has deleted all of its garbage. An engine
  /// that drops deletions would not affect any read, but would fill the disk.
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
    return current.map(store -> store);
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
