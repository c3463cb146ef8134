// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.ports.store.WriterRegistryStore;
import java.nio.file.Path;

/**
 * Where an engine keeps a store, and the copy that a rewrite makes of it. A member uses a {@link
 * DiskLocation}, and the simulation keeps both in memory. A failure is a {@link
 * io.pawl.domain.fault.Fault}.
 */
public interface StoreLocation {
  /** Opens or creates the store, and cleans up after an interrupted rewrite. */
  WriterRegistryStore open();

  /** Opens an empty store, which will become the copy. */
  WriterRegistryStore createCopy();

  /** Replaces the store with its copy, and opens it. Both must be closed. */
  WriterRegistryStore replaceWithCopy();

  /** Deletes an unfinished copy, and an original that has been replaced. */
  void deleteCopies();

  /** A directory for the temporary files of scans, which need not exist yet. */
  Path scratch();
}
