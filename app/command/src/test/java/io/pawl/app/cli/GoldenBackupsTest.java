// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import io.pawl.app.harness.PawlJvm;
import io.pawl.core.DataKey;
import io.pawl.core.KekSource;
import io.pawl.core.Keys;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.Patch;
import io.pawl.core.internal.replica.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every release restores every backup since Pawl 5.1.
final class GoldenBackupsTest {
  private static final Path BACKUPS = Path.of("src/test/golden/backups");
  private static final Path CORE_FILES = Path.of("../core/api/src/test/golden");

  private static final Golden MID_ROTATION = Golden.in("5.1/mid-rotation");
  private static final Golden DAMAGED_VALUE = Golden.in("5.1/damaged-value");

  private final Path home;
  private final Path data;
  private final Path kek;

  /// A backup that a release took.
  ///
  /// @param export the file with the output of that release's `pawl backup export`
  private record Golden(Path directory, Path export) {
    static Golden in(String name) {
      Path directory = BACKUPS.resolve(name);
      return new Golden(directory, directory.resolve("export.jsonl"));
    }

    static Golden ofCore(String name) {
      return new Golden(CORE_FILES.resolve(name), BACKUPS.resolve("core-export.jsonl"));
    }

    Path backup() {
      return directory.resolve("backup");
    }

    List<String> rows() throws IOException {
      return Files.readAllLines(export);
    }

    @Override
    public String toString() {
      return directory.toString();
    }
  }

  GoldenBackupsTest(@TempDir Path home) {
    this.home = home;
    this.data = home.resolve("data");
    this.kek = home.resolve("kek");
  }

  static List<Golden> backups() {
    return List.of(
        MID_ROTATION,
        Golden.in("5.1/restored"),
        Golden.ofCore("v6-core"),
        Golden.ofCore("v7-core"));
  }

  @ParameterizedTest
  @MethodSource("backups")
  void the_command_restores_the_same_rows(Golden golden) throws IOException {
    installKekOf(golden);

    succeed(restoreCommand(), golden.backup());

    assertRestored(golden);
  }

  @ParameterizedTest
  @MethodSource("backups")
  void the_java_api_restores_the_same_rows(Golden golden) throws IOException {
    installKekOf(golden);

    builder().restore(golden.backup());

    assertRestored(golden);
  }

  @ParameterizedTest
  @MethodSource("backups")
  void the_offline_commands_read_the_same_rows(Golden golden) throws IOException {
    installKekOf(golden);
    Path backup = golden.backup();
    List<String> rows = golden.rows();

    assertThat(succeed("backup export", backup).lines()).isEqualTo(rows);
    assertThat(succeed("backup check", backup))
        .contains(" %s rows.".formatted(rows.size()), "needs KEK " + KekSource.file(kek).id());
    String listing = succeed("backup list", backup);
    rows.stream()
        .collect(groupingBy(GoldenBackupsTest::tableOf, counting()))
        .forEach((table, count) ->
            assertThat(listing).containsPattern("(?m)^%s +%s ".formatted(table, count)));
  }

  private static String tableOf(String exportedRow) {
    record Row(String table) {}

    return Json.readResponse(exportedRow.getBytes(UTF_8), Row.class).table();
  }

  @Test
  void an_import_keeps_the_rotation_schedule_and_counts_the_rows_but_keeps_no_key()
      throws IOException {
    installKekOf(MID_ROTATION);
    List<Long> keysOfTheValues = List.of(2042660086L, 2206711542L);

    try (Node node = builder().database(builder().restore(MID_ROTATION.backup())).start()) {
      Keys keys = node.database().keys();

      assertThat(keys.rotationPeriod()).hasDays(36500);
      assertThat(keys.list())
          .allMatch(DataKey::isActive)
          .map(DataKey::id)
          .doesNotContainAnyElementsOf(keysOfTheValues);
      assertThat(node.metrics().rows()).hasValue(MID_ROTATION.rows().size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup check", "backup list", "backup export"})
  void a_value_that_does_not_decrypt_fails_an_offline_command(String command) throws IOException {
    installKekOf(DAMAGED_VALUE);

    assertReportsTheDamage(run(command, DAMAGED_VALUE.backup()));
  }

  @Test
  void a_value_that_does_not_decrypt_fails_a_restore_and_leaves_no_database() throws IOException {
    installKekOf(DAMAGED_VALUE);

    assertReportsTheDamage(run(restoreCommand(), DAMAGED_VALUE.backup()));
    assertThatThrownBy(() -> builder().restore(DAMAGED_VALUE.backup()))
        .hasMessageContainingAll("SNAPSHOT_MALFORMED", "does not decrypt");

    assertThatThrownBy(builder()::start).hasMessageContaining("NOT_INITIALIZED");
    assertThat(data.toFile().list()).containsOnly("pawl.internal");
  }

  private static void assertReportsTheDamage(Output output) {
    assertThat(output.code()).as("%s", output).isEqualTo(14);
    assertThat(output.out()).isEmpty();
    assertThat(output.err()).contains("A value of table note", "does not decrypt");
  }

  @Test
  @Tag("faults")
  void an_import_that_does_not_decrypt_the_values_is_caught() throws IOException {
    installKekOf(MID_ROTATION);
    Patch bug =
        Patch.of("Release5Backup", "Bytes.wrap(opener.open(envelope, key.toArray()))", "envelope");
    List<String> restore = new ArrayList<>(PawlJvm.pawl(List.of(), List.of(bug.compile(home))));
    restore.addAll(arguments(restoreCommand(), MID_ROTATION.backup()));

    Programs.run(restore.toArray());

    assertThatThrownBy(() -> assertRestored(MID_ROTATION))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("The rows after the restore");
  }

  /// Starts the restored node, adds a row, and exports a backup of this release.
  private void assertRestored(Golden golden) throws IOException {
    Path backup = home.resolve("new.backup");
    try (Node node = builder().database(Node.databaseIdOf(data).orElseThrow()).start()) {
      join(Ledger.put(node.database(), "added", "later"));
      node.backUp(backup);
    }

    List<String> expected = new ArrayList<>(golden.rows());
    expected.add("{\"table\":\"entry\",\"key\":\"added\",\"value\":\"later\"}");
    assertThat(succeed("backup export", backup).lines())
        .as("The rows after the restore")
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private void installKekOf(Golden golden) throws IOException {
    Files.copy(golden.directory().resolve("test-kek"), kek);
    Files.setPosixFilePermissions(kek, PosixFilePermissions.fromString("rw-------"));
  }

  private NodeBuilder builder() {
    return Node.builder().name("n1").data(data).store("mvstore").kek(KekSource.file(kek));
  }

  private String restoreCommand() {
    return "database restore --node=n1 --store=mvstore --data=" + data;
  }

  private String succeed(String command, Path backup) {
    Output output = run(command, backup);
    assertThat(output.code()).as("%s", output).isZero();
    return output.out();
  }

  private Output run(String command, Path backup) {
    return Output.of(arguments(command, backup).toArray(String[]::new));
  }

  private List<String> arguments(String command, Path backup) {
    return Splitter.on(' ').splitToList("%s %s --kek=%s".formatted(command, backup, kek));
  }
}
