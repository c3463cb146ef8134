// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Runs file channel operations on a thread whose interrupt flag may be set. The flag would close
/// the channel, so it is cleared for the operation and restored afterwards.
final class Uninterrupted {
  private Uninterrupted() {}

  /// An operation on a channel.
  @FunctionalInterface
  interface ChannelOperation<R extends @Nullable Object> {
    R run() throws IOException;
  }

  static <R extends @Nullable Object> R run(ChannelOperation<R> operation) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      return operation.run();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
