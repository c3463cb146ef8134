// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.testkit.InMemoryStore;
import java.nio.file.Path;

/** Keeps the encrypted rows of a store in memory. */
final class MemoryLocation implements StoreLocation {
  private InMemoryStore store = new InMemoryStore();
  private InMemoryStore copy = new InMemoryStore();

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
    copy = new InMemoryStore();
  }

  /** Stays unused unless megabytes of rows change during one scan. */
  @Override
  public Path scratch() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }
}
