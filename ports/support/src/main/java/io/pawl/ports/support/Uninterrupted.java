// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Runs file channel operations on a thread whose interrupt flag may be set. The flag would close
/// the channel, so it is cleared for the operation and restored afterwards.
final class Uninterrupted {
  private Uninterrupted() {}

  @FunctionalInterface
  interface IoRunnable {
    void run() throws IOException;
  }

  @FunctionalInterface
  interface IoCallable<R extends @Nullable Object> {
    R call() throws IOException;
  }

  static void run(IoRunnable operation) throws IOException {
    call(() -> {
      operation.run();
      return true;
    });
  }

  static <R extends @Nullable Object> R call(IoCallable<R> operation) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      return operation.call();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
