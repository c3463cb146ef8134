// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs system programs.
public final class Programs {
  private Programs() {}

  /// Runs a command that must succeed.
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

  /// Compiles a C resource with gcc, and returns a library for `LD_PRELOAD`.
  public static Path compileLibrary(String resource, Path directory) throws IOException {
    Path source = directory.resolve(resource);
    Path library = directory.resolve(resource + ".so");
    Files.write(source, Resources.toByteArray(Resources.getResource(resource)));
    run("gcc", "-shared", "-fPIC", "-o", library, source);
    return library;
  }
}
