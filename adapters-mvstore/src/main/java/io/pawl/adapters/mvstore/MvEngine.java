// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Path;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/// The `mvstore` storage engine, backed by H2's MVStore. It locks a directory, checks that the file
/// in it was closed cleanly, and opens that file as an [MvStore].
public final class MvEngine implements WriterRegistryStore.Engine {
  private static final String LOCK_FILE = "pawl.lock";
  private static final String ROWS_FILE = "rows.mv";

  /// Small, because this cache is on the heap, and a member has two stores open while it rewrites
  /// one. The operating system caches the file as well.
  private static final int CACHE_MEGABYTES = 16;

  /// A quarter of MVStore's default, because changing a row rewrites all rows in its page, and
  /// Pawl's rows are large: about 4 KiB each.
  private static final int KEYS_PER_PAGE = 12;

  @Override
  public String name() {
    return "mvstore";
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    return ResourceStack.ownedBy(resources -> {
      try {
        H2Release.check();
        DirectoryLock lock = resources.add(DirectoryLock.acquire(directory, LOCK_FILE));
        ShutdownMarker marker = new ShutdownMarker(directory, ROWS_FILE);
        MvFaults.requireCleanShutdown(marker, directory.resolve(ROWS_FILE));
        MVStore store = openFile(directory.resolve(ROWS_FILE));
        resources.add(() -> abandon(store));
        return new GuardedStore(new MvStore(store, lock, marker, resources));
      } catch (MVStoreException e) {
        throw MvFaults.fault("open " + directory, e);
      } catch (IOException e) {
        throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot open %s.", directory);
      }
    });
  }

  @Override
  public WriterRegistryStore.ReadOnly openReadOnly(Path directory) {
    try {
      H2Release.check();
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot open %s.", directory);
    }
    return new ReadOnlyMvStore(
        directory.resolve(ROWS_FILE), new ShutdownMarker(directory, ROWS_FILE));
  }

  /// Disables auto-commit, so that MVStore starts no threads and writes only when told to.
  private static MVStore openFile(Path file) {
    MVStore store =
        new MVStore.Builder()
            .fileName(ChecksummedFilePath.of(file.toString()))
            .cacheSize(CACHE_MEGABYTES)
            .keysPerPage(KEYS_PER_PAGE)
            .autoCommitDisabled()
            .autoCommitBufferSize(0)
            .open();
    // Reuse space as soon as no reader needs it. Old versions would only help crash recovery.
    store.setRetentionTime(0);
    store.setVersionsToKeep(0);
    return store;
  }

  /// Releases the file without writing to it. Does nothing after a clean close.
  private static void abandon(MVStore store) {
    try {
      store.closeImmediately();
    } catch (MVStoreException _) {
      // Closing fails if the file is corrupt. The next open finds that too, and reports it.
    }
  }
}
