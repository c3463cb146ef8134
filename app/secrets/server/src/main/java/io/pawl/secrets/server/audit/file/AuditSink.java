// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import java.io.Closeable;
import java.io.IOException;

/** Where the lines of an audit log are written. It may block, and only one thread uses it. */
interface AuditSink extends Closeable {
  /** Appends complete lines, without syncing them. It may be called again after a failure. */
  void append(String lines) throws IOException;

  /** Whether rotated files await compression. Any thread may call this, and it does not block. */
  default boolean hasBacklog() {
    return false;
  }
}
