// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.common.io.MoreFiles;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tutorial's application as three processes, with mutual TLS and mixed storage engines.
@Tag("long")
final class NotebookProcessesTest {
  private static final Path SOURCES = Path.of("../../../docs/examples/notebook/src/main/java");
  private static final List<String> ENGINES = List.of("rocksdb", "mvstore", "rocksdb");

  @TempDir Path home;
  private final List<String> raft = Nodes.addresses(3);
  private final List<String> http = Nodes.addresses(3);
  private final List<TlsFiles> certificates = new ArrayList<>();
  private final Map<Integer, Process> processes = new HashMap<>();
  private String id;
  private int notes;

  @BeforeEach
  void build() throws IOException {
    List<String> javac =
        new ArrayList<>(List.of("-proc:none", "-cp", classPath(), "-d", home.toString()));
    TestDirectories.listRecursively(SOURCES).stream()
        .filter(Files::isRegularFile)
        .forEach(file -> javac.add(file.toString()));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, javac.toArray(String[]::new)))
        .isZero();
    KekSource kek = KekSource.generate(home.resolve("kek"));
    id = Node.builder().name("n0").data(home.resolve("n0")).kek(kek).store(ENGINES.get(0)).create();
    TestCa ca = new TestCa(home, "members");
    Stream.of("n0", "n1", "n2").map(ca::issueForServer).forEach(certificates::add);
  }

  @AfterEach
  void killAll() {
    processes.keySet().forEach(this::kill);
  }

  @Test
  void every_note_survives() throws IOException {
    startAndCheck(0, 1, 2);

    kill(1); // MVStore discards its file after a crash.
    write(0);
    startAndCheck(1);

    assertThat(send(2, "quit")).isEqualTo("exited");
    assertThat(Deadline.join(process(2).onExit()).exitValue()).isZero();
    TestDirectories.corrupt(TestDirectories.largestFile(home.resolve("n2"), ".*[.]sst"));
    startAndCheck(2);
    assertThat(home.resolve("n2.log")).content().contains("STORE_CORRUPTED");

    kill(0);
    Path lost = MoreFiles.listFiles(home.resolve("n0/pawl.internal/created")).get(0);
    TestDirectories.delete(home.resolve("n0"));
    assertThat(send(1, "remove " + lost.getFileName())).isEqualTo("removed");
    startAndCheck(0);

    assertThat(send(1, "replace STORAGE")).startsWith("retired");
    assertThat(send(2, "replace RAFT")).startsWith("retired");
    killAll();
    startAndCheck(0, 1, 2);
  }

  /// Starts nodes, writes a note on each member, and reads all notes on each.
  private void startAndCheck(int... nodes) throws IOException {
    for (int node : nodes) {
      start(node);
    }
    for (int node : nodes) {
      assertThat(receive(node)).as(() -> log(node)).isEqualTo("ready");
    }
    for (int node : processes.keySet()) {
      write(node);
    }
    for (int node : processes.keySet()) {
      for (int note = 0; note < notes; note++) {
        assertThat(send(node, "get title" + note)).isEqualTo("note " + note);
      }
    }
  }

  private void write(int node) throws IOException {
    assertThat(send(node, "put title%s note %s".formatted(notes, notes))).isEqualTo("stored");
    notes++;
  }

  private void start(int node) throws IOException {
    TlsFiles tls = certificates.get(node);
    Path logging =
        Files.writeString(
            home.resolve("n" + node + ".xml"),
            """
            <configuration>
              <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
                <target>System.err</target>
                <encoder><pattern>%msg%n</pattern></encoder>
              </appender>
              <root level="WARN"><appender-ref ref="err"/></root>
            </configuration>
            """);
    List<String> command =
        Stream.<Object>of(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + home,
                "-Dlogback.configurationFile=" + logging,
                "-cp",
                classPath(),
                "example.notebook.Shell",
                "n" + node,
                ENGINES.get(node),
                raft.get(node),
                http.get(node),
                String.join(",", http),
                tls.certificate(),
                tls.key(),
                tls.ca(),
                id)
            .map(String::valueOf)
            .toList();
    processes.put(
        node,
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectError(home.resolve("n" + node + ".log").toFile())
            .start());
  }

  private String send(int node, String line) throws IOException {
    process(node).outputWriter(UTF_8).append(line).append("\n").flush();
    return receive(node);
  }

  private String receive(int node) {
    return Deadline.join(
        CompletableFuture.supplyAsync(
            () -> process(node).inputReader(UTF_8).lines().findFirst().orElse("exited")));
  }

  private String log(int node) {
    return contentOf(home.resolve("n" + node + ".log").toFile());
  }

  private void kill(int node) {
    process(node).destroyForcibly().onExit().join();
  }

  private Process process(int node) {
    return requireNonNull(processes.get(node));
  }

  private String classPath() {
    return home + File.pathSeparator + System.getProperty("java.class.path");
  }
}
