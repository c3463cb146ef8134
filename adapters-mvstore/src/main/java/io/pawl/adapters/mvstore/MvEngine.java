// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/// The `mvstore` storage engine, backed by H2's MVStore.
public final class MvEngine implements WriterRegistryStore.Engine {
  private static final String LOCK = "pawl.lock";
  private static final String FILE = "rows.mv";

  /// Small, because this cache is on the heap, and a member has two stores open while it rewrites
  /// one. The operating system caches the file as well.
  private static final int CACHE_MEGABYTES = 16;

  /// A quarter of MVStore's default. Changing a row rewrites one of MVStore's pages, and each row
  /// that the library stores is itself an encrypted page of about 4 KiB.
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
        DirectoryLock lock = resources.add(DirectoryLock.acquire(directory, LOCK));
        ShutdownMarker marker = new ShutdownMarker(directory, FILE);
        requireCleanShutdown(marker, directory.resolve(FILE));
        MVStore store = open(directory.resolve(FILE).toString());
        resources.add(() -> abandon(store));
        return new GuardedStore(new MvStore(store, lock, marker, resources));
      } catch (MVStoreException e) {

        throw MvStore.fault("open " + directory, e);
      } catch (IOException e) {

        throw new Fault(StoreError.STORE_UNAVAILABLE, "Cannot open " + directory + ".", e);
      }
    });
  }

  @Override
  public WriterRegistryStore.ReadOnly openReadOnly(Path directory) {
    try {
      H2Release.check();
    } catch (IOException e) {
      throw new Fault(StoreError.STORE_UNAVAILABLE, "Cannot open " + directory + ".", e);
    }
    return new ReadOnlyMvStore(directory.resolve(FILE), new ShutdownMarker(directory, FILE));
  }

  static void requireCleanShutdown(ShutdownMarker marker, Path file) throws IOException {
    ShutdownMarker.Verdict verdict = marker.verify();
    boolean isNew = verdict == ShutdownMarker.Verdict.NOT_CLOSED && Files.notExists(file);
    if (verdict != ShutdownMarker.Verdict.UNCHANGED && !isNew) {
      throw StoreError.STORE_CORRUPTED.fault(
          file
              + (verdict == ShutdownMarker.Verdict.CHANGED
                  ? " was modified or corrupted after it was last closed."
                  : " was not closed cleanly."));
    }
  }

  /// Disables auto-commit, so that MVStore starts no threads and writes only when told to.
  private static MVStore open(String file) {
    MVStore store =
        new MVStore.Builder()
            .fileName(MvFilePath.of(file))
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
