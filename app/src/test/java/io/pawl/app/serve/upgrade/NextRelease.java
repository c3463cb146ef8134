// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * A test build that supports one more cluster version than this one, with one more command. It is
 * these sources with {@code next-release.patch} applied, which takes {@code git}.
 */
final class NextRelease {
  /** The route that proposes the new command. */
  static final String ROUTE = "/v1/cluster/next";

  private static final Path PATCH = Path.of("src/test/resources/next-release.patch");
  private static final String PATCHED_FILE = "+++ b/";

  private NextRelease() {}

  /**
   * Compiles the patched classes, which replace this build's if they come first on the class path.
   */
  static Path build(Path directory) throws IOException {
    List<String> javac =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-d", directory.toString()));
    javac.addAll(List.of("-cp", System.getProperty("java.class.path")));
    for (String line : Files.readAllLines(PATCH)) {
      if (line.startsWith(PATCHED_FILE)) {
        String name = line.substring(PATCHED_FILE.length());
        Path copy = directory.resolve(name);
        Files.createDirectories(copy.getParent());
        javac.add(Files.copy(Path.of("..").resolve(name), copy).toString());
      }
    }
    Process git =
        new ProcessBuilder("git", "apply", PATCH.toAbsolutePath().toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String rejects = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.onExit().join().exitValue()).as("Update %s. %s", PATCH, rejects).isZero();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, javac.toArray(String[]::new)))
        .isZero();
    return directory;
  }
}
