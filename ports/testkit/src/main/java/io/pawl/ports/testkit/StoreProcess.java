// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.EngineFixture.bytes;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Longs;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A child process that opens a store, and then commits and syncs until it is killed. */
final class StoreProcess implements AutoCloseable {
  private static final Bytes COMMITS = bytes("commits");
  private static final int COMMITS_PER_SYNC = 100;
  private static final String LOG = "log";

  private final Process process;
  private final BufferedReader output;
  private final Path scratch;
  private long synced;

  private StoreProcess(Process process, Path scratch) {
    this.process = process;
    this.output = process.inputReader();
    this.scratch = scratch;
  }

  /** Starts the process, and returns when it is about to open the store. */
  static StoreProcess start(Class<?> contract, Path directory) throws IOException {
    // A killed process leaves its extracted native libraries behind.
    Path scratch = Files.createTempDirectory("pawl-process");
    Process process =
        builder(StoreProcess.class, contract, directory, scratch)
            .redirectError(scratch.resolve(LOG).toFile())
            .start();
    StoreProcess started = new StoreProcess(process, scratch);
    started.awaitSync();
    return started;
  }

  /** Prepares a JVM whose {@code main} method receives a contract class name and a directory. */
  static ProcessBuilder builder(Class<?> main, Class<?> contract, Path directory, Path scratch) {
    return new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-Xmx192m",
        "-Xmn16m",
        "-Djava.io.tmpdir=" + scratch,
        "-cp",
        System.getProperty("java.class.path"),
        main.getName(),
        contract.getName(),
        directory.toString());
  }

  /** Returns the engine that a contract class tests. */
  static WriterRegistryStore.Engine engineOf(String contract) throws ReflectiveOperationException {
    var constructor =
        Class.forName(contract).asSubclass(EngineFixture.class).getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance().engine();
  }

  /** Waits for the process to report its next sync. */
  void awaitSync() throws IOException {
    @Nullable String line = output.readLine();
    if (line == null) {
      throw new AssertionError(
          "The process that writes to the store exited:\n"
              + Files.readString(scratch.resolve(LOG)));
    }
    synced = Long.parseLong(line);
  }

  /** Kills the process and returns the number of commits it had synced. */
  long kill() {
    // Process.destroyForcibly would also close the output.
    process.toHandle().destroyForcibly();
    return output.lines().mapToLong(Long::parseLong).max().orElse(synced);
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    output.close();
    MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  static long commitsIn(WriterRegistryStore store) {
    return store.get(COMMITS).map(row -> Longs.fromByteArray(row.toArray())).orElse(0L);
  }

  /** Returns the rows that the store should hold after the given number of commits. */
  static NavigableMap<Bytes, Bytes> rowsAfter(long commits) {
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
    for (long n = 1; n <= commits; n++) {
      changes(n).forEach((key, row) -> rows.put(key, row.orElseThrow()));
    }
    return rows;
  }

  private static Map<Bytes, Optional<Bytes>> changes(long commit) {
    Optional<Bytes> row = Optional.of(Bytes.wrap(Longs.toByteArray(commit)));
    Map<Bytes, Optional<Bytes>> changes = new HashMap<>(Map.of(COMMITS, row));
    for (long n = 1; n <= 10; n++) {
      changes.put(bytes("row" + commit * n % 1000), row);
    }
    return changes;
  }

  /** Takes a contract class name and a directory. Prints the commit count after each sync. */
  @SuppressWarnings("SystemOut")
  public static void main(String[] args) throws ReflectiveOperationException {
    PrintStream progress = System.out;
    // Keeps anything that the engine prints out of the progress reports.
    System.setOut(System.err);
    WriterRegistryStore.Engine engine = engineOf(args[0]);
    progress.println(0);
    WriterRegistryStore store = engine.open(Path.of(args[1]));
    for (long n = commitsIn(store) + 1; true; n++) {
      store.commit(changes(n));
      if (n % COMMITS_PER_SYNC == 0) {
        store.sync();
        progress.println(n);
      }
    }
  }
}
