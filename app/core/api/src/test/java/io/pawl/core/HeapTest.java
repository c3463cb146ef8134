// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs [LargestTransactions] in a JVM that exits if it exhausts its 512 MB heap. Its cache has the
/// default size, and is full.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class HeapTest {
  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void no_legal_transactions_exhaust_the_heap(String engine, @TempDir Path home)
      throws IOException {
    Path output = home.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                // The worst case: G1 needs two regions of 1 MiB for each of the largest values.
                "-XX:+UseG1GC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                LargestTransactions.class.getName(),
                engine,
                home.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      // Each call prints a line when it ends.
      while (process.isAlive()) {
        long printed = Files.size(output);
        Deadline.await(() -> !process.isAlive() || output.toFile().length() > printed);
      }
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
