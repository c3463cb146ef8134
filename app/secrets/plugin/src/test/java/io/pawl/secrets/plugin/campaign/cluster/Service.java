// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign.cluster;

import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Restarts a node when its process exits, under the same rules as in Pawl's systemd unit. */
public final class Service {
  private static final Path UNIT = Path.of("../deploy/systemd/pawl.service");
  private static final String PREVENT_RESTART = "RestartPreventExitStatus=";

  /** Shorter than the unit's delay, which would only add a constant to the recovery time. */
  private static final Executor AFTER_RESTART_DELAY =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

  private final TestNode node;
  private final List<String> finalExitCodes;

  /** Null while the service is meant to be stopped. */
  private @Nullable Process process;

  private int restarts;

  Service(TestNode node) throws IOException {
    this.node = node;
    Files.createFile(node.outputFile());
    this.finalExitCodes =
        Files.readAllLines(UNIT).stream()
            .filter(line -> line.startsWith(PREVENT_RESTART))
            .flatMap(line -> Stream.of(line.substring(PREVENT_RESTART.length()).split(" ")))
            .toList();
  }

  public synchronized void start() {
    note("starting");
    node.launch();
    process = node.process();
    process.onExit().thenAcceptAsync(this::onExit, AFTER_RESTART_DELAY);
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

  /** Returns the exit code if the process has exited, and only an operator would restart it. */
  public synchronized Optional<Integer> finalExitCode() {
    return Optional.ofNullable(process)
        .filter(it -> !it.isAlive())
        .map(Process::exitValue)
        .filter(code -> finalExitCodes.contains(code.toString()));
  }

  /** Returns how often the process has exited by itself and was restarted. */
  public synchronized int restarts() {
    return restarts;
  }

  /** Sends SIGTERM, and waits for the process to exit. */
  public void stop() {
    end("TERM");
  }

  /** Sends SIGKILL, and waits for the process to exit. */
  public void kill() {
    end("KILL");
  }

  private synchronized void end(String signal) {
    if (process != null) {
      signal(signal);
      note("exited with code " + node.awaitExit());
      process = null;
    }
  }

  /** Sends a signal, such as {@code STOP} or {@code CONT}, if the process is running. */
  public synchronized void signal(String name) {
    if (process != null && process.isAlive()) {
      note("sending SIG" + name);
      node.signal(name);
    }
  }

  /** Adds a line to the node's output. */
  public void note(String event) {
    try {
      Files.writeString(
          node.outputFile(),
          "%s --- %s%n".formatted(Instant.now(), event),
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
