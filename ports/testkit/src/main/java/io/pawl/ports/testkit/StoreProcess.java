// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A child process that opens a store, runs a [StoreScenario], and never closes the store. This
/// class is both the test's handle on the process and its [main][#main] class.
///
/// The child prints one number per line: 0 just before it opens the store, and after each sync the
/// number of commits that are now durable.
final class StoreProcess implements AutoCloseable {
  private static final String ERROR_LOG = "log";

  private final Process process;
  private final BufferedReader output;
  private final Path scratch;
  private long synced;

  private StoreProcess(Process process, Path scratch) {
    this.process = process;
    this.output = process.inputReader();
    this.scratch = scratch;
  }

  /// Starts the process, and returns when it is about to open the store.
  static StoreProcess start(StoreScenario scenario, Class<?> contract, Path directory)
      throws IOException {
    // Give the child a temporary directory that close() deletes, because a killed process leaves
    // its extracted native libraries behind.
    Path scratch = Files.createTempDirectory("pawl-process");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx192m",
                "-Xmn16m",
                "-Djava.io.tmpdir=" + scratch,
                "-cp",
                System.getProperty("java.class.path"),
                StoreProcess.class.getName(),
                scenario.name(),
                contract.getName(),
                directory.toString())
            .redirectError(scratch.resolve(ERROR_LOG).toFile())
            .start();
    StoreProcess started = new StoreProcess(process, scratch);
    started.awaitSync();
    return started;
  }

  /// Waits for the process to report its next sync.
  void awaitSync() throws IOException {
    @Nullable String line = output.readLine();
    if (line == null) {
      throw failure();
    }
    synced = Long.parseLong(line);
  }

  /// Waits for the scenario to succeed, and returns the number of commits it had synced.
  long awaitSuccess() throws IOException {
    long last = lastSync();
    if (process.onExit().join().exitValue() != 0) {
      throw failure();
    }
    return last;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /// Kills the process and returns the number of commits it had synced.
  long kill() {
    // Process.destroyForcibly would also close the output.
    process.toHandle().destroyForcibly();
    return lastSync();
  }

  /// Reads the rest of the output, which ends when the process does, and returns the last number.
  private long lastSync() {
    return output.lines().mapToLong(Long::parseLong).max().orElse(synced);
  }

  private AssertionError failure() throws IOException {
    return new AssertionError(
        "The process that writes to the store failed:\n"
            + Files.readString(scratch.resolve(ERROR_LOG)));
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    output.close();
    MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  /// Takes the names of the scenario, the contract's class and the directory.
  @SuppressWarnings("SystemOut")
  public static void main(String[] args) throws ReflectiveOperationException, IOException {
    PrintStream progress = System.out;
    // Keeps anything that the engine prints out of the progress reports.
    System.setOut(System.err);
    var constructor =
        Class.forName(args[1]).asSubclass(EngineFixture.class).getDeclaredConstructor();
    constructor.setAccessible(true);
    WriterRegistryStore.Engine engine = constructor.newInstance().engine();
    progress.println(0);
    StoreScenario.valueOf(args[0]).run(engine.open(Path.of(args[2])), progress::println);
    // An engine's threads must neither keep the process alive nor save anything.
    Runtime.getRuntime().halt(0);
  }
}
