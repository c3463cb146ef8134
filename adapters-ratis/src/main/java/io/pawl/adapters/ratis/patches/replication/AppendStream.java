// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import org.apache.ratis.grpc.server.GrpcLogAppender;

/// The stream that carries entries to a follower. Ratis does not report when it has failed.
final class AppendStream {
  private AppendStream() {}

  /// Returns whether the stream is open. If not, the next request opens a new stream, and earlier
  /// requests may have been lost.
  static boolean isOpen(GrpcLogAppender appender) {
    return RatisField.APPEND_STREAM.get(appender) != null;
  }
}
