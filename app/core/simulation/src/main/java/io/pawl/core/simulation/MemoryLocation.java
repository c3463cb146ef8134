// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.Optional;

/// A [StoreLocation] that keeps the generations of a store in memory. Each opening gets a new
/// [GuardedStore], so a generation can be closed and opened again with its rows.
final class MemoryLocation implements StoreLocation {
  private Optional<InMemoryStore> current = Optional.empty();
  private Optional<InMemoryStore> next = Optional.empty();

  @Override
  public Optional<WriterRegistryStore> openCurrent() {
    return current.map(GuardedStore::new);
  }

  @Override
  public WriterRegistryStore createNext() {
    next = Optional.of(new InMemoryStore());
    return new GuardedStore(next.get());
  }

  @Override
  public void switchToNext() {
    current = Optional.of(next.orElseThrow());
  }

  @Override
  public void deleteOthers() {
    next = Optional.empty();
  }

  @Override
  public void deleteAll() {
    current = Optional.empty();
    deleteOthers();
  }
}
