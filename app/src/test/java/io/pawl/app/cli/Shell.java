// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs bash scripts the way a reader of the docs would, with this build on the PATH as {@code
 * pawl}.
 *
 * @param home the working directory
 */
record Shell(Path home) {
  private static final Pattern BLOCK = Pattern.compile("(?s)\n```\n(.*?)```\n");

  /** Runs the code blocks of a page in docs/ as one script, and stops its background jobs. */
  String runPage(String page) throws IOException, InterruptedException {
    String commands =
        BLOCK
            .matcher(Files.readString(Path.of("..", "docs", page)))
            .results()
            .map((MatchResult block) -> block.group(1))
            .collect(Collectors.joining());
    return run("trap 'kill $(jobs -p); wait' EXIT\n" + commands + "\n[ $? = 0 ]");
  }

  /** Runs a script, asserts that it succeeds, and returns its combined output. */
  String run(String script) throws IOException, InterruptedException {
    Path pawl = home.resolve("pawl");
    Files.writeString(
        pawl,
        "#!/bin/sh\nexec '%s/bin/java' -Xmx256m -XX:TieredStopAtLevel=1 -cp '%s' %s \"$@\"\n"
            .formatted(
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Pawl.class.getName()));
    Files.setPosixFilePermissions(pawl, PosixFilePermissions.fromString("rwx------"));
    Path output = home.resolve("output");
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-c", script)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    bash.environment().merge("PATH", home.toString(), (path, own) -> own + ":" + path);
    assertThat(bash.start().waitFor()).as(() -> read(output)).isZero();
    return read(output);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
