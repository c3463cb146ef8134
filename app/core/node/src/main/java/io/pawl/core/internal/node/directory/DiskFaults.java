// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.io.IOException;
import java.nio.file.Path;

/// Translates I/O errors in the data directory into faults.
public final class DiskFaults {
  private DiskFaults() {}

  @FunctionalInterface
  interface FileOperation {
    void run() throws IOException;
  }

  @FunctionalInterface
  interface FileQuery<T> {
    T get() throws IOException;
  }

  /// Runs an operation, and reports its failure as one of the given file.
  static void run(Path file, FileOperation operation) {
    try {
      operation.run();
    } catch (IOException e) {
      throw unavailable(file, e);
    }
  }

  /// Like [#run], for an operation with a result.
  static <T> T get(Path file, FileQuery<T> query) {
    try {
      return query.get();
    } catch (IOException e) {
      throw unavailable(file, e);
    }
  }

  public static Fault unavailable(Path file, IOException cause) {
    return StoreError.STORE_UNAVAILABLE.fault(cause, "%s: %s.", file, cause);
  }
}
