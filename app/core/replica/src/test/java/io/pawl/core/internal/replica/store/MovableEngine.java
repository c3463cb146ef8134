// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.InMemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Keeps stores in memory. A file in each directory names its store, so that the rows follow a
 * rename.
 */
final class MovableEngine implements Engine {
  private final Map<String, InMemoryStore> stores = new ConcurrentHashMap<>();

  /** Receives the directory of each store that is opened, and may throw. */
  volatile Consumer<Path> beforeOpen = directory -> {};

  @Override
  public String name() {
    return "movable";
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    beforeOpen.accept(directory);
    Path id = directory.resolve("id");
    try {
      if (Files.notExists(id)) {
        Files.writeString(id, "store " + stores.size());
      }
      return stores.computeIfAbsent(Files.readString(id), any -> new InMemoryStore());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
