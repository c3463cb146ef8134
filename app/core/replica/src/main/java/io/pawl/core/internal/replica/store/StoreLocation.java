// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.ports.store.WriterRegistryStore;
import java.util.Optional;

/// Where an engine keeps the generations of a store, of which at most one is *current*. A member
/// uses a [DiskLocation], and the simulation keeps them in memory. A failure is a
/// [io.pawl.domain.fault.Fault].
public interface StoreLocation {
  /// Opens the current generation, if there is one.
  Optional<WriterRegistryStore> openCurrent();

  /// Opens an empty generation. It must be the only one besides the current one.
  WriterRegistryStore createNext();

  /// Durably makes the next generation the current one. It may stay open.
  void switchToNext();

  /// Deletes every generation but the current one. They must be closed.
  void deleteOthers();

  /// Deletes every generation. They must be closed.
  void deleteAll();
}
