// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies the directory of a store, which a rewrite replaces with another of the same name. */
record StoreIdentity(Path directory, Object fileKey) {
  static StoreIdentity now(Path directory) throws IOException {
    return new StoreIdentity(directory, Files.getAttribute(directory, "fileKey"));
  }

  boolean hasBeenReplaced() {
    try {
      return !now(directory).equals(this);
    } catch (IOException betweenRenames) {
      return false;
    }
  }
}
