// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Identifies the current generation of a store, which a rewrite replaces and then deletes.
record StoreIdentity(Path generation) {
  static StoreIdentity now(Path store) throws IOException {
    return new StoreIdentity(store.resolve(Files.readString(store.resolve("current"))));
  }

  boolean isCurrent() {
    return generation.endsWith(contentOf(generation.resolveSibling("current").toFile()));
  }

  /// Whether it has also been deleted.
  boolean hasBeenReplaced() {
    return Files.notExists(generation);
  }
}
