// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** Runs system programs. */
public final class Programs {
  private Programs() {}

  /** Runs a command that must succeed. */
  public static void run(Object... command) {
    List<String> words = Stream.of(command).map(Object::toString).toList();
    try {
      Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      checkState(process.onExit().join().exitValue() == 0, "%s failed: %s", words, output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
