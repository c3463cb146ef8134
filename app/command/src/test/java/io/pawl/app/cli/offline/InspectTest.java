// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.LogOutline.Span;
import io.pawl.app.cli.offline.report.LogOutline.Writes;
import io.pawl.app.cli.offline.report.SpanContent;
import io.pawl.app.cli.offline.report.StateOutline;
import io.pawl.app.cli.offline.report.TreeShape;
import io.pawl.core.Node;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Write;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `pawl inspect` on disks in particular conditions.
final class InspectTest {
  private static final int ROWS = 1500;

  private static PlantedDisk mvstore;
  private static PlantedDisk rocksdb;

  @TempDir private Path home;

  /// Two processes write a commit each.
  @BeforeAll
  static void populateDisks() throws IOException {
    mvstore = new PlantedDisk("mvstore");
    rocksdb = new PlantedDisk("rocksdb");
    for (PlantedDisk disk : List.of(mvstore, rocksdb)) {
      try (Node node = disk.start()) {
        PlantedDisk.put(node, 0, ROWS, 100);
      }
      try (Node node = disk.start()) {
        PlantedDisk.put(node, 0, 1, 100);
      }
    }
  }

  @AfterAll
  static void deleteDisks() throws IOException {
    mvstore.close();
    rocksdb.close();
  }

  private static PlantedDisk diskOf(String engine) {
    return engine.equals("mvstore") ? mvstore : rocksdb;
  }

  private Path copyOf(PlantedDisk disk) throws IOException {
    Path copy = home.resolve("copy");
    TestDirectories.copy(disk.data, copy);
    return copy;
  }

  @Test
  void a_thief_learns_which_process_wrote_each_commit_and_its_exact_length() throws IOException {
    DiskReport report = PlantedDisk.report(mvstore.data, new KekLocation.Unconfigured());

    List<Writes> commits =
        report.exposed().log().orElseThrow().spans().stream()
            .flatMap(span -> span.writers().stream())
            .toList();
    assertThat(commits)
        .extracting(Writes::name, Writes::epoch, Writes::count)
        .containsExactly(tuple(Optional.of("n1"), 0, 1L), tuple(Optional.of("n1"), 1, 1L));
    Bytes key = Bytes.utf8("!table:credit-cards|Planted-Secret-0");
    Commit last = new Commit(List.of(), List.of(Write.put(key, Bytes.wrap(new byte[100]))), 0);
    assertThat(commits.getLast().bytes()).isEqualTo(last.encode().length());
  }

  @Test
  void the_json_is_one_object() throws IOException {
    Output output = PlantedDisk.inspect(mvstore.data, "--json", "--kek=" + mvstore.kek);

    assertThat(output.out())
        .startsWith("{\"schema\":\"pawl.inspect/1\",\"directory\":")
        .contains("\"commands\":{\"encrypted\":1}", "{\"name\":\"credit-cards\",\"rows\":" + ROWS)
        .endsWith("\"problems\":{\"items\":[],\"omitted\":0}}\n")
        .hasLineCount(1);
  }

  @Test
  void a_long_log_and_a_wide_tree_are_merged_without_losing_count() throws IOException {
    try (PlantedDisk disk = new PlantedDisk("mvstore")) {
      int commits = LogOutline.MAX_SPANS + 1;
      try (Node node = disk.start()) {
        IntStream.range(0, commits).forEach(row -> PlantedDisk.put(node, row, 1, 2000));
      }

      DiskReport report = disk.report();

      List<Span> spans = report.exposed().log().orElseThrow().spans();
      assertThat(spans).hasSizeLessThanOrEqualTo(LogOutline.MAX_SPANS);
      assertThat(spans.stream().flatMap(it -> it.writers().stream()).mapToLong(Writes::count).sum())
          .isEqualTo(commits);
      DiskReport.Decrypted decrypted = report.decrypted().orElseThrow();
      assertThat(decrypted.log()).hasSameSizeAs(spans);
      assertThat(decrypted.log().stream().mapToLong(SpanContent::commits).sum()).isEqualTo(commits);
      TreeShape.Level leaves = decrypted.tree().orElseThrow().levels().getLast();
      assertThat(leaves.pages()).isGreaterThan(TreeShape.Level.MAX_GROUPS);
      assertThat(leaves.groups()).hasSizeLessThanOrEqualTo(TreeShape.Level.MAX_GROUPS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_copy_without_write_permissions_is_enough(String engine) throws IOException {
    Path copy = copyOf(diskOf(engine));
    TestDirectories.listRecursively(copy).forEach(path -> path.toFile().setReadOnly());

    assertThat(PlantedDisk.inspect(copy, "--kek=" + diskOf(engine).kek).code()).isZero();
  }

  @Test
  void a_running_member_is_refused_and_its_copy_is_read() throws Exception {
    try (PlantedDisk disk = new PlantedDisk("mvstore");
        Node node = disk.start()) {
      PlantedDisk.put(node, 0, 1, 20);

      Output running = Output.of("inspect", disk.data.toString());
      int codeInAnotherProcess = inspectInAnotherProcess(disk.data);
      Output copy = PlantedDisk.inspect(copyOf(disk), "--kek=" + disk.kek);

      assertThat(running.code()).isEqualTo(11);
      assertThat(running.err()).contains("STORE_LOCKED: ", "Stop it, or copy the directory");
      assertThat(codeInAnotherProcess).as("the member still has its lock").isEqualTo(11);
      assertThat(copy.code()).isEqualTo(14);
      assertThat(copy.out()).contains("n1 epoch 0 #1", "credit-cards", "was not closed cleanly");
    }
  }

  private static int inspectInAnotherProcess(Path directory) throws Exception {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Pawl.class.getName(),
            "inspect",
            directory.toString())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  @Test
  void a_database_that_was_never_started_is_not_damaged() throws IOException {
    try (PlantedDisk disk = new PlantedDisk("mvstore")) {
      assertThat(PlantedDisk.inspect(disk.data, "--kek=" + disk.kek).code()).isZero();
    }
  }

  @Test
  void a_wrong_kek_is_not_mistaken_for_damage() throws IOException {
    Output output = PlantedDisk.inspect(mvstore.data, "--kek=" + rocksdb.kek);

    assertThat(output.code()).isEqualTo(12);
    assertThat(output.out()).contains("n1 epoch 1", "KEK_MISMATCH: ").doesNotContain("adds ==");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_damaged_page_is_named_and_hides_only_its_own_rows(String engine) throws IOException {
    Path copy = copyOf(diskOf(engine));
    TestDirectories.corrupt(TestDirectories.largestFile(copy, "rows.mv|.*sst"));

    DiskReport report = PlantedDisk.report(copy, new KekLocation.InFile(diskOf(engine).kek));

    assertThat(report.getExitCode()).isEqualTo(14);
    assertThat(PlantedDisk.inspect(copy).code()).isEqualTo(14);
    StateOutline state = report.decrypted().orElseThrow().state().orElseThrow();
    assertThat(state.isComplete()).isFalse();
    assertThat(state.tables().items())
        .filteredOn(table -> table.name().equals("credit-cards"))
        .singleElement()
        .satisfies(table -> assertThat(table.rows()).isBetween(ROWS / 2L, ROWS - 1L));
    assertThat(report.exposed().store().orElseThrow().pages())
        .isGreaterThan(diskOf(engine).report().exposed().store().orElseThrow().pages() * 3 / 4);
    assertThat(report.toString()).containsPattern("[Pp]age \\d+");
  }

  @Test
  void a_damaged_entry_hides_no_other() throws IOException {
    Path copy = copyOf(mvstore);
    Path segment = TestDirectories.largestFile(copy, "log_0-.*");
    TestDirectories.corrupt(
        segment, Segments.entriesOf(Files.readAllBytes(segment)).get(2).checksum());

    DiskReport report = PlantedDisk.report(copy, new KekLocation.InFile(mvstore.kek));

    assertThat(report.getExitCode()).isEqualTo(14);
    assertThat(report.toString()).contains("Checksum mismatch in entry 2.");
    assertThat(report.decrypted().orElseThrow().log())
        .hasSize(mvstore.report().decrypted().orElseThrow().log().size() - 1)
        .allMatch(entry -> entry.authenticEntries() == 1);
  }

  @Test
  void text_from_the_disk_cannot_control_the_terminal() throws IOException {
    Path copy = copyOf(mvstore);
    Files.createFile(copy.resolve("\033[2J\nNo damage found"));
    Path segment = TestDirectories.largestFile(copy, "log_0-.*");
    byte[] content = Files.readAllBytes(segment);
    Segments.Entry configuration = Segments.entriesOf(content).getFirst();
    int member = new String(content, ISO_8859_1).indexOf("n1-");
    byte[] rightToLeft = "\u202e".getBytes(UTF_8);
    System.arraycopy(rightToLeft, 0, content, member, rightToLeft.length);
    Segments.repairChecksum(content, configuration);
    Files.write(segment, content);

    Output text = PlantedDisk.inspect(copy, "--kek=" + mvstore.kek);

    assertThat(text.out())
        .contains("\\x{1b}[2J\\x{a}No damage", "members \\x{202e}", "Entry 0 is not authentic");
    assertThat(PlantedDisk.inspect(copy, "--json").out()).contains("\\\\x{1b}[2J");
  }

  @Test
  void a_named_pipe_is_not_opened_and_hides_no_entry() throws Exception {
    Path copy = copyOf(mvstore);
    Path vote = TestDirectories.largestFile(copy, "raft-meta");
    Files.delete(vote);
    assertThat(new ProcessBuilder("mkfifo", vote.toString()).start().waitFor()).isZero();

    Output output = PlantedDisk.inspect(copy);

    assertThat(output.code()).isNotZero();
    assertThat(output.out())
        .contains("is not an ordinary file", "The engine mvstore holds", "n1 epoch 1 #1");
  }

  @Test
  void a_member_is_found_without_its_manifest() throws IOException {
    Path copy = copyOf(mvstore);
    TestDirectories.delete(copy.resolve("pawl.internal"));

    Output output = PlantedDisk.inspect(copy, "--kek=" + mvstore.kek);

    assertThat(output.code()).isNotZero();
    assertThat(output.out()).contains("holds member n1-", "credit-cards", "pawl.internal/node");
  }

  @Test
  void anything_but_a_data_directory_is_refused() {
    Output file = Output.of("inspect", mvstore.kek.toString());
    Output parent = Output.of("inspect", mvstore.home.toString());

    assertThat(List.of(file.code(), parent.code())).containsOnly(2);
    assertThat(file.err()).contains("pawl backup check");
    assertThat(parent.err()).contains("is not a data directory");
  }

  @Test
  void a_terminal_shows_the_progress_through_a_snapshot() throws IOException {
    try (PlantedDisk disk = new PlantedDisk("mvstore")) {
      try (Node node = disk.start()) {
        PlantedDisk.put(node, 0, 1, 20);
        PlantedDisk.databaseOf(node).compact();
      }

      assertThat(Output.onTerminal("inspect", disk.data.toString()).err())
          .containsPattern("Checking snapshot\\S+: 0 MiB \\(100%\\)");
    }
  }

  @Test
  void a_terminal_shows_the_progress() {
    Output output = Output.onTerminal("inspect", mvstore.data.toString(), "--kek=" + mvstore.kek);

    assertThat(output.err())
        .contains("\rDecrypting the store: 0 MiB (100%)", "\rReading the log: ")
        .endsWith("\n");
  }
}
