// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A directory that only its owner can access, and that is deleted with its contents on close.
record TemporaryDirectory(Path path) implements AutoCloseable {
  static TemporaryDirectory create() {
    try {
      return new TemporaryDirectory(Files.createTempDirectory("pawl-test-"));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot create a directory. Check java.io.tmpdir.", e);
    }
  }

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
