// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a node in JVMs that have only one storage engine.
@Tag("faults")
final class ClassPathTest {
  private final List<String> addresses = Nodes.addresses(2);

  @TempDir Path home;

  /// Prints the note that its previous run has left, and leaves another.
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      // In an executable jar of Spring Boot, the common pool's context class loader sees no
      // library.
      Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
      Path data = Path.of(args[0]);
      NodeBuilder builder =
          Node.builder()
              .name("n1")
              .data(data)
              .kek(KekSource.parse("seeded:1"))
              .listen(args[1], args[2])
              .peers(args[2])
              .allowAnyLocalUserToDestroyData();
      try (Node node =
          builder.database(Node.databaseIdOf(data).orElseGet(builder::create)).start()) {
        node.awaitReady(Deadline.TIMEOUT);
        System.out.println("Found " + Ledger.get(node.database(), "note").join().orElse("nothing"));
        Ledger.put(node.database(), "note", args[3]).join();
      }
    }
  }

  @Test
  void swapping_the_dependency_swaps_the_engine_and_deletes_the_old_store() throws Exception {
    assertThat(runWithout("rocksdb", "first note")).contains("Found nothing");
    assertThat(stores()).containsExactly("store-mvstore");

    assertThat(runWithout("mvstore", "second note")).contains("Found first note");
    assertThat(stores()).containsExactly("store-rocksdb");

    assertThat(runWithout("rocksdb", "third note")).contains("Found second note");
    assertThat(stores()).containsExactly("store-mvstore");
  }

  private String runWithout(String engine, String note) throws IOException, InterruptedException {
    String classPath =
        Splitter.on(File.pathSeparator)
            .splitToStream(System.getProperty("java.class.path"))
            .filter(entry -> !entry.contains("adapters-" + engine))
            .collect(joining(File.pathSeparator));
    Path output = home.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                Application.class.getName(),
                home.resolve("data").toString(),
                addresses.get(0),
                addresses.get(1),
                note)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(Deadline.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }

  private List<String> stores() throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("store-\\w+"))
          .toList();
    }
  }
}
