// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.api.error.RequestError;
import io.pawl.domain.fault.Fault;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Shows how much of an input has been read, on one line that it keeps rewriting. A read error
 * becomes a {@link Fault}, so that it cannot be mistaken for a failure of the output.
 */
final class MeteredInput extends FilterInputStream {
  private static final long STEP_BYTES = 16 << 20;

  private final long length;
  private final PrintStream display;
  private long position;

  /** Wraps an input of this length, which is 0 if it is unknown. */
  MeteredInput(InputStream input, long length, OutputStream display) {
    super(input);
    this.length = length;
    this.display = new PrintStream(display, true, UTF_8);
  }

  @Override
  public int read(byte[] bytes, int from, int maxLength) {
    try {
      int read = in.read(bytes, from, maxLength);
      long step = position / STEP_BYTES;
      position += Math.max(0, read);
      if (position / STEP_BYTES > step) {
        show("");
      }
      return read;
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(e, "Cannot read the input: %s.", e.getMessage());
    }
  }

  private void show(String lineEnd) {
    String share = length == 0 ? "" : " (%s%%)".formatted(100 * position / length);
    display.print("\r%s MiB%s%s".formatted(position >> 20, share, lineEnd));
  }

  @Override
  public void close() throws IOException {
    if (position >= STEP_BYTES) {
      show("\n");
    }
    super.close();
  }
}
