// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.domain.fault.StoreError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directory in which the demo keeps the KEK and the data of its temporary nodes.
record TemporaryHome(Path path) implements AutoCloseable {

  static TemporaryHome create() {
    try {
      return new TemporaryHome(Files.createTempDirectory("pawl-"));
    } catch (IOException e) {
      throw StoreError.DIRECTORY_UNWRITABLE.fault(
          e,
          "Cannot create a data directory in the temporary directory %s: %s."
              + " PAWL_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY selects another.",
          System.getProperty("java.io.tmpdir"),
          e);
    }
  }

  Path kek() {
    return path.resolve("kek");
  }

  /// The data directory of a node.
  Path data(String node) {
    return path.resolve(node);
  }

  boolean exists() {
    return Files.exists(path);
  }

  /// Deletes the directory with all that it contains. Idempotent.
  @Override
  public void close() throws IOException {
    if (exists()) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
