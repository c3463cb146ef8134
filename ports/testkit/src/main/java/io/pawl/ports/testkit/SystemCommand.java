// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Runs a program of the operating system, such as `mount`.
final class SystemCommand {
  private SystemCommand() {}

  /// Waits for the command to exit, and throws with its output if it fails.
  static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("`%s` failed: %s".formatted(String.join(" ", command), output.strip()));
    }
  }
}
