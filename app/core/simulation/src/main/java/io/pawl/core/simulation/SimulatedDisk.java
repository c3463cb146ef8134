// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.testkit.InMemoryStore;
import io.pawl.ports.testkit.LossyStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Keeps the encrypted rows of a member's store in memory, where they outlive its processes. */
final class SimulatedDisk implements StoreLocation {
  private LossyStore store = emptyStore();
  private LossyStore copy = emptyStore();

  private static LossyStore emptyStore() {
    return new LossyStore(new InMemoryStore());
  }

  /** Loses any number of the latest commits that have not been synced. */
  void crash(RandomGenerator random) {
    store.lose(random.nextInt(store.unsyncedCommits() + 1));
  }

  /** Returns another disk with the same rows, all of which are durable. */
  SimulatedDisk duplicate() {
    SimulatedDisk other = new SimulatedDisk();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          other.store.commit(Map.of(key, Optional.of(row)));
          return true;
        });
    other.store.sync();
    return other;
  }

  @Override
  public WriterRegistryStore open() {
    return new GuardedStore(store);
  }

  @Override
  public WriterRegistryStore createCopy() {
    return new GuardedStore(copy);
  }

  @Override
  public WriterRegistryStore replaceWithCopy() {
    store = copy;
    return open();
  }

  @Override
  public void deleteCopies() {
    copy = emptyStore();
  }

  /** Stays unused unless megabytes of rows change during one scan. */
  @Override
  public Path scratch() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }
}
