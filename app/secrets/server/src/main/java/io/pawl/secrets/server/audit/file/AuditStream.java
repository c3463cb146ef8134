// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;

/** Writes an audit log to an unbuffered stream that a log collector reads. */
final class AuditStream implements AuditSink {
  private final OutputStream out;
  private boolean mayBeTorn;

  AuditStream(OutputStream out) {
    this.out = out;
  }

  @Override
  public void append(String lines) throws IOException {
    try {
      out.write((mayBeTorn ? "\n" + lines : lines).getBytes(UTF_8));
      mayBeTorn = false;
    } catch (IOException e) {
      mayBeTorn = true;
      throw e;
    }
  }

  /** Leaves the stream open, because it belongs to the process. */
  @Override
  public void close() {}
}
