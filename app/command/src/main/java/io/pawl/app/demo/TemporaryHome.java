// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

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

  Kek openKek() {
    return new KekLocation.InFile(kek()).open();
  }

  /// The data directory of a node.
  Path data(String node) {
    return path.resolve(node);
  }

  boolean exists() {
    return Files.exists(path);
  }

  boolean anyFileContains(String ascii) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        // This charset decodes any bytes, and agrees with ASCII.
        if (Files.readString(file, ISO_8859_1).contains(ascii)) {
          return true;
        }
      }
      return false;
    }
  }

  /// Deletes the directory with all that it contains. Idempotent.
  @Override
  public void close() throws IOException {
    if (exists()) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
