// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Progress;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Shows how much of an input has been read. A read error becomes a {@link Fault}, so that it cannot
 * be mistaken for a failure of the output.
 */
final class MeteredInput extends FilterInputStream {
  /** A shorter input shows no progress, because its output may go to the same terminal. */
  private static final long MIN_SHOWN_BYTES = 16 << 20;

  private final long length;
  private final Progress progress;
  private long position;

  /** Wraps an input of this length, which is 0 if it is unknown. */
  MeteredInput(InputStream input, long length, Progress progress) {
    super(input);
    this.length = length;
    this.progress = progress;
  }

  @Override
  public int read(byte[] bytes, int from, int maxLength) {
    try {
      int read = in.read(bytes, from, maxLength);
      position += Math.max(0, read);
      if (position >= MIN_SHOWN_BYTES) {
        progress.show("Reading", position, length);
      }
      return read;
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(e, "Cannot read the input: %s.", e.getMessage());
    }
  }
}
