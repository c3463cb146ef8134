// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.LossyStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds a member's store, which outlives its processes. A crash undoes commits through the storage
 * port, so it loses exactly the same ones on every engine.
 */
final class SimulatedDisk implements StoreLocation {
  private final String engine;
  private final StoreLocation files;
  private @Nullable LossyStore opened;

  SimulatedDisk(String engine, StoreLocation files) {
    this.engine = engine;
    this.files = files;
  }

  String engine() {
    return engine;
  }

  /** Loses any number of the latest commits that the open store has not synced. */
  void loseUnsyncedCommits(RandomGenerator random) {
    LossyStore store = requireNonNull(opened);
    store.lose(random.nextInt(store.unsyncedCommits() + 1));
  }

  /** Copies all rows to an empty disk. Both stores must be closed. */
  void copyTo(SimulatedDisk other) {
    try (WriterRegistryStore source = files.open();
        WriterRegistryStore target = other.files.open()) {
      source.scan(
          Bytes.EMPTY,
          (key, row) -> {
            target.commit(Map.of(key, Optional.of(row)));
            return true;
          });
    }
  }

  @Override
  public WriterRegistryStore open() {
    opened = new LossyStore(files.open());
    return opened;
  }

  @Override
  public WriterRegistryStore createCopy() {
    return files.createCopy();
  }

  @Override
  public WriterRegistryStore replaceWithCopy() {
    opened = new LossyStore(files.replaceWithCopy());
    return opened;
  }

  @Override
  public void deleteCopies() {
    files.deleteCopies();
  }

  @Override
  public Path scratch() {
    return files.scratch();
  }
}
