// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import io.pawl.core.internal.replica.Programs;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Restarts a node when its process exits, as systemd does.
public final class Service {
  /// Shorter than a real unit's delay, which would only add a constant to the recovery time.
  private static final Executor AFTER_RESTART_DELAY =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

  private final Path output;
  private Supplier<List<String>> command = List::of;
  private Set<Integer> finalExitCodes = Set.of();

  /// Null while the service is meant to be stopped.
  private @Nullable Process process;

  private int restarts;

  Service(Path output) throws IOException {
    this.output = Files.createFile(output);
  }

  synchronized void install(Supplier<List<String>> command, Set<Integer> finalExitCodes) {
    this.command = command;
    this.finalExitCodes = finalExitCodes;
  }

  public synchronized void start() {
    note("starting");
    try {
      process =
          new ProcessBuilder(command.get())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    process.onExit().thenAcceptAsync(this::onExit, AFTER_RESTART_DELAY);
  }

  public synchronized boolean isRunning() {
    return process != null && process.isAlive();
  }

  private synchronized void onExit(Process exited) {
    if (exited.equals(process)) {
      note("exited with code " + exited.exitValue());
      if (finalExitCode().isEmpty()) {
        restarts++;
        start();
      }
    }
  }

  /// Returns the exit code if the process has exited, and only an operator would restart it.
  public synchronized Optional<Integer> finalExitCode() {
    return Optional.ofNullable(process)
        .filter(it -> !it.isAlive())
        .map(Process::exitValue)
        .filter(finalExitCodes::contains);
  }

  /// Returns how often the process has exited by itself and was restarted.
  public synchronized int restarts() {
    return restarts;
  }

  /// Sends SIGTERM, and waits for the process to exit.
  public void stop() {
    end("TERM");
  }

  /// Sends SIGKILL, and waits for the process to exit.
  public void kill() {
    end("KILL");
  }

  private synchronized void end(String signal) {
    if (process != null) {
      signal(signal);
      note("exited with code " + Deadline.join(process.onExit()).exitValue());
      process = null;
    }
  }

  /// Sends a signal, such as `STOP` or `CONT`, if the process is running.
  public synchronized void signal(String name) {
    if (process != null && process.isAlive()) {
      note("sending SIG" + name);
      // The process may exit at any moment.
      Programs.run("sh", "-c", "kill -%s %s || true".formatted(name, process.pid()));
    }
  }

  /// Adds a line to the node's output.
  public void note(String event) {
    try {
      Files.writeString(
          output, "%s --- %s%n".formatted(Instant.now(), event), StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
