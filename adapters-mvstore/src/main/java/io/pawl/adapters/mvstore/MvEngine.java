// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.GuardedStore;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.file.ClosedFiles;
import io.pawl.ports.file.FolderLock;
import io.pawl.ports.file.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/** The {@code mvstore} storage engine, backed by H2's MVStore. */
public final class MvEngine implements WriterRegistryStore.Engine {
  private static final String LOCK = "pawl.lock";
  private static final String FILE = "rows.mv";
  private static final int CACHE_MEGABYTES = 64;

  @Override
  public String name() {
    return "mvstore";
  }

  @Override
  public WriterRegistryStore open(Path folder) {
    ResourceStack opened = new ResourceStack();
    try {
      opened.add(FolderLock.acquire(folder, LOCK));
      ClosedFiles files = new ClosedFiles(folder, FILE);
      requireClosed(files, folder.resolve(FILE));
      MVStore store = open(folder.resolve(FILE).toString());
      opened.add(store::closeImmediately);
      files.opened();
      return new GuardedStore(new MvStore(store, files, opened));
    } catch (MVStoreException e) {
      opened.closeAfter(e);
      throw MvStore.fault("open " + folder, e);
    } catch (IOException e) {
      opened.closeAfter(e);
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot open " + folder + ".", e);
    } catch (RuntimeException e) {
      opened.closeAfter(e);
      throw e;
    }
  }

  private static void requireClosed(ClosedFiles files, Path file) throws IOException {
    ClosedFiles.State state = files.state();
    boolean isNew = state == ClosedFiles.State.NOT_CLOSED && Files.notExists(file);
    if (state != ClosedFiles.State.UNCHANGED && !isNew) {
      throw new Fault(
          Sentinel.STORE_CORRUPTED,
          file
              + (state == ClosedFiles.State.CHANGED
                  ? " was modified or corrupted after it was last closed."
                  : " was not closed cleanly."));
    }
  }

  /** Disables auto-commit, so that MVStore starts no threads and writes only when told to. */
  private static MVStore open(String file) {
    MVStore store =
        new MVStore.Builder()
            .fileName(SteadyPath.of(file))
            .cacheSize(CACHE_MEGABYTES)
            .autoCommitDisabled()
            .autoCommitBufferSize(0)
            .open();
    // Reuse space as soon as no reader needs it. Old versions would only help crash recovery.
    store.setRetentionTime(0);
    store.setVersionsToKeep(0);
    return store;
  }
}
