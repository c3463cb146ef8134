// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.harness.PawlJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs bash scripts the way a reader of the docs would, with this build on the PATH as `pawl`.
///
/// @param home the working directory
/// @param environment additional environment variables
public record Shell(Path home, Map<String, String> environment) {
  private static final long TIMEOUT_MINUTES = 10;

  public Shell(Path home) {
    this(home, Map.of());
  }

  /// A running script. Closing it kills the script and the processes that it started.
  public record Job(Process process, Path log) implements AutoCloseable {
    /// Returns the combined output so far.
    public String output() {
      try {
        return Files.readString(log);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }

  /// Runs a script, asserts that it succeeds, and returns its combined output.
  @CanIgnoreReturnValue
  public String run(String script) {
    try (Job job = start(script)) {
      boolean exited = job.process().waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      assertThat(exited && job.process().exitValue() == 0).as(job::output).isTrue();
      return job.output();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Starts a script without waiting for it.
  public Job start(String script) {
    try {
      installPawl();
      Path log = Files.createTempFile(home, "output", "");
      ProcessBuilder bash =
          new ProcessBuilder("bash", "-c", script)
              .directory(home.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile());
      bash.environment().keySet().removeIf(name -> name.startsWith("VAULT_"));
      bash.environment().putAll(environment);
      bash.environment().merge("PATH", home.toString(), (path, own) -> own + ":" + path);
      return new Job(bash.start(), log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void installPawl() throws IOException {
    Path pawl = home.resolve("pawl");
    Files.writeString(
        pawl,
        """
        #!/bin/sh
        [ "$1" != certs ] || exec '%s' "$@"
        exec '%s' "$@"
        """
            .formatted(
                String.join("' '", PawlJvm.pawlForCerts()), String.join("' '", PawlJvm.pawl())));
    Files.setPosixFilePermissions(pawl, PosixFilePermissions.fromString("rwx------"));
  }
}
