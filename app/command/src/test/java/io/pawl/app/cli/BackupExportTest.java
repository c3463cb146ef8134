// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.harness.PawlJvm;
import io.pawl.core.CheckedConsumer;
import io.pawl.core.Codec;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupExportTest {
  private static final Table<UUID, Card> CARDS =
      Table.of("card", Codec.UUID, Codec.record(Card.class));
  private static final Table<Integer, String> SCANS =
      Table.of("card-scan", Codec.INTEGER, Codec.UTF_8);

  @TempDir private static Path home;
  private static String kek;
  private static Path backup;

  record Card(String holder, double limit) {}

  @BeforeAll
  static void backUpTwoTables() {
    KekSource.generate(home.resolve("kek"));
    kek = "--kek=" + home.resolve("kek");
    backup =
        backUp(
            "small",
            Stream.of(
                tx -> tx.put(CARDS, new UUID(0, 1), new Card("Zoë", 1e10)),
                tx -> tx.put(SCANS, 1, "front")));
  }

  private static Path backUp(
      String name, Stream<CheckedConsumer<Transaction, RuntimeException>> writes) {
    Path file = home.resolve(name + ".backup");
    NodeBuilder builder =
        Node.builder()
            .data(home.resolve(name))
            .kek(KekSource.file(home.resolve("kek")))
            .store("rocksdb");
    try (Node node = builder.database(builder.create()).start()) {
      writes.forEach(write -> node.database().run(write));
      node.backUp(file);
    }
    return file;
  }

  @Tag("faults")
  @Test
  void it_prints_one_table_or_all() {
    String line =
        """
        {"table":"card","key":"00000000-0000-0000-0000-000000000001",\
        "value":{"holder":"Zoë","limit":1.0E+10}}
        """;

    assertThat(Output.of("backup", "export", backup.toString(), "card", kek))
        .isEqualTo(new Output(0, line, ""));
    assertThat(Output.of("backup", "export", backup.toString(), kek).out())
        .isEqualTo(
            "{\"table\":\"card-scan\",\"key_hex\":\"8000000000000001\",\"value\":\"front\"}\n"
                + line);
  }

  @Test
  @Tag("long")
  void it_prints_a_backup_that_is_larger_than_its_heap() throws IOException {
    String scan = "x".repeat(Table.MAX_VALUE_BYTES);
    Path large =
        backUp("large", IntStream.range(0, 64).mapToObj(key -> tx -> tx.put(SCANS, key, scan)));
    Path output = home.resolve("output");
    List<String> command = new ArrayList<>(PawlJvm.pawl(List.of("-Xmx48m"), List.of()));
    command.addAll(List.of("backup", "export", large.toString(), kek));

    Process export =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();

    assertThat(Deadline.join(export.onExit()).exitValue()).isZero();
    try (Stream<String> lines = Files.lines(output)) {
      assertThat(lines.filter(line -> line.contains(scan)).count()).isEqualTo(64);
    }
  }

  @Tag("faults")
  @Test
  void a_mistyped_table_or_a_backup_without_rows_is_an_error() {
    Path empty = backUp("empty", Stream.empty());

    assertFails(Output.of("backup", "export", backup.toString(), "cards", kek), "card, card-scan");
    assertFails(Output.of("backup", "export", empty.toString(), kek), "has no rows");
  }

  @Tag("faults")
  @Test
  void it_prints_nothing_of_a_backup_that_is_damaged_at_its_end() throws IOException {
    Path damaged = Files.copy(backup, home.resolve("damaged"));
    Files.write(damaged, new byte[1], StandardOpenOption.APPEND);

    assertFails(Output.of("backup", "export", damaged.toString(), kek), "SNAPSHOT_MALFORMED");
  }

  @Tag("faults")
  @Test
  void it_prints_nothing_with_another_kek() {
    Path other = home.resolve("other-kek");
    KekSource.generate(other);

    assertFails(Output.of("backup", "export", backup.toString(), "--kek=" + other), "KEK_MISMATCH");
  }

  private static void assertFails(Output output, String reason) {
    assertThat(output.code()).isNotZero();
    assertThat(output.out()).isEmpty();
    assertThat(output.err()).contains(reason);
  }
}
