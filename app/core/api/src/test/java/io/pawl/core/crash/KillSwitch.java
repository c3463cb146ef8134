// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.harness.StartupCache;
import io.pawl.core.internal.replica.Programs;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs a step in a child process, which gets SIGKILL at a *kill point*: just before a call that
/// syncs, renames or deletes a file in its data directory. Calls of native code count too. Needs
/// Linux and gcc.
final class KillSwitch {
  private static final String CALL_PREFIX = "kill-switch: ";
  private static final int KILLED = 128 + 9;
  private static final StartupCache CACHE = new StartupCache(WarmUp.class);

  private final Path library;

  /// How a child process ended.
  ///
  /// @param calls the kill points that it reached, such as `sync ./pawl.internal`
  record Outcome(boolean wasKilled, List<String> calls) {}

  KillSwitch(Path directory) throws IOException {
    this.library = Programs.compileLibrary("kill-switch.c", directory);
  }

  /// Runs a step until it reaches a kill point, or completes. Any other end fails the test.
  ///
  /// @param point counts from 1
  Outcome run(Step step, Site site, String input, int point) throws IOException {
    List<String> options =
        List.of(
            "-Djava.io.tmpdir=" + site.home(),
            // Configuring the log would take a good part of the process's short life.
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider");
    List<String> command = new ArrayList<>(CACHE.withTestClasses(Step.class, options));
    command.addAll(List.of(step.name(), input));
    command.addAll(site.toArguments());
    Path output = site.home().resolve("output");
    ProcessBuilder child =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    child.environment().put("LD_PRELOAD", library.toString());
    child.environment().put("KILL_SWITCH_ROOT", site.data(step.node).toString());
    child.environment().put("KILL_SWITCH_POINT", Integer.toString(point));

    int status = awaitExit(child.start());

    List<String> lines = Files.readAllLines(output);
    List<String> calls =
        lines.stream()
            .filter(line -> line.startsWith(CALL_PREFIX))
            .map(line -> line.substring(CALL_PREFIX.length()))
            .toList();
    assertThat(status)
        .as("The exit status after this output:%n%s", String.join("\n", lines))
        .isEqualTo(calls.size() < point ? 0 : KILLED);
    return new Outcome(status == KILLED, calls);
  }

  private static int awaitExit(Process process) {
    try {
      return Deadline.join(process.onExit()).exitValue();
    } finally {
      process.destroyForcibly();
    }
  }
}
