// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;

/// Creates test files in a directory.
record TestFiles(Path directory) {

  /// Creates a file with mode 0600 that contains random bytes, but no newline.
  Path file(String name, int length) throws IOException {
    byte[] bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    for (int i = 0; i < length; i++) {
      bytes[i] = bytes[i] == '\n' || bytes[i] == '\r' ? 0 : bytes[i];
    }
    return file(name, bytes);
  }

  Path file(String name, byte[] bytes) throws IOException {
    Path file = Files.write(directory.resolve(name), bytes);
    return withMode(file, "rw-------");
  }

  static Path withMode(Path file, String permissions) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  Path pipe(String name) throws IOException {
    Path pipe = directory.resolve(name);
    run("mkfifo", "-m", "600", pipe.toString());
    return pipe;
  }

  /// Runs an external command, asserts that it succeeds, and returns its output.
  static String run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output;
  }

  List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
