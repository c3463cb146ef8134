// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps a store in a {@link StoreDirectory}.
 *
 * @param directory is asked before each change to the files, so that it can refuse once another
 *     directory has taken its place
 */
public record DiskLocation(Engine engine, Supplier<Path> directory) implements StoreLocation {

  /**
   * Returns a store's directory, and those that a scan or an interrupted rewrite may leave next to
   * it.
   */
  public static List<Path> directoriesOf(Path store) {
    return new StoreDirectory(store).all();
  }

  @Override
  public WriterRegistryStore open() {
    StoreDirectory files = files();
    change(files, files::finishReplacing);
    WriterRegistryStore store = engine.open(files.path());
    try {
      change(files, files::deleteLeftovers);
      return store;
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, store);
      throw e;
    }
  }

  @Override
  public WriterRegistryStore createCopy() {
    StoreDirectory files = files();
    change(files, files::createCopy);
    return engine.open(files.copy());
  }

  @Override
  public WriterRegistryStore replaceWithCopy() {
    StoreDirectory files = files();
    change(files, files::replace);
    return engine.open(files.path());
  }

  @Override
  public void deleteCopies() {
    StoreDirectory files = files();
    change(files, files::deleteCopies);
  }

  @Override
  public Path scratch() {
    return files().scratch();
  }

  private StoreDirectory files() {
    return new StoreDirectory(directory.get());
  }

  private static void change(StoreDirectory files, Change change) {
    try {
      change.run();
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot rewrite %s: %s.", files.path(), e);
    }
  }

  private interface Change {
    void run() throws IOException;
  }
}
