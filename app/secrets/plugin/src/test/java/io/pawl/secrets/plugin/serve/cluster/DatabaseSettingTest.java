// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import com.google.common.hash.HashCode;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.key.DatabaseId;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code pawl serve --database} allows, and which commands change the ID. */
final class DatabaseSettingTest {
  private static final DatabaseId OTHER = DatabaseId.parse("0123456789abcdef");

  @TempDir Path directory;
  private TestNode first;
  private TestNode second;
  private DatabaseId id;

  @BeforeEach
  void initializeTheFirstNode() throws IOException {
    first = new TestNode(directory);
    second = new TestNode(Files.createDirectory(directory.resolve("second")));
    second.name = "n2";
    second.kek = first.kek;
    second.join = List.of(first.httpAddress());
    first.launch();
    id = printedId(pawl(first, "init"));
    first.awaitReady();
    first.database = id;
    second.database = id;
    assertThat(first.http().put("a", "content").statusCode()).isEqualTo(204);
  }

  @AfterEach
  void close() {
    second.close();
    first.close();
  }

  /** No peer objects, as when every volume is missing. */
  @Test
  void an_empty_node_refuses_to_initialize_and_to_restore() {
    String backup = backUp();
    second.join = List.of();
    second.launch();

    assertThat(List.of(pawl(second, "init"), pawl(second, "init", "--from", backup)))
        .allSatisfy(it -> assertThat(it.err()).contains("ALREADY_INITIALIZED", id.toString()));
    assertThat(second.data.resolve("pawl.internal/node")).doesNotExist();

    second.stop();
    second.database = null;
    second.launch();
    assertThat(printedId(pawl(second, "init", "--from", backup))).isNotEqualTo(id);
  }

  @Test
  void a_directory_of_another_database_is_refused_and_left_unchanged() throws IOException {
    first.stop();
    Map<Path, HashCode> before = TestDirectories.hashes(first.data);
    first.database = OTHER;

    assertThatThrownBy(first::launch)
        .hasMessageContainingAll("DATABASE_MISMATCH", id.toString(), OTHER.toString());

    assertThat(TestDirectories.hashes(first.data)).isEqualTo(before);
  }

  @Test
  void an_empty_node_joins_only_its_database() {
    second.database = OTHER;
    second.launch();
    second.http().awaitNotReady("another database, " + id);
    assertThat(first.http().members()).hasSize(1);

    second.stop();
    second.database = id;
    second.launch();

    second.awaitReady();
    assertThat(second.http().get("/v1/values/a").body()).isEqualTo("content");
  }

  @Test
  void a_live_restore_keeps_the_id() {
    Output restored =
        pawl(first, "restore", backUp(), "--yes", "--save=" + directory.resolve("undo"));
    assertThat(restored.code()).as(restored.err()).isZero();

    assertThat(printedId(pawl(first, "members", "list"))).isEqualTo(id);
    first.stop();
    first.launch();
    first.awaitReady();
  }

  @Tag("faults")
  @Test
  void a_lossless_recovery_keeps_the_id_and_the_peer_rejoins() throws IOException {
    addSecondMember();
    second.stop();
    first.stop();
    for (TestNode node : List.of(first, second)) {
      Path copy = node.data.resolveSibling("copy");
      TestDirectories.copy(node.data, copy);
      node.data = copy;
      node.launch();
    }

    assertThat(printedId(pawl(first, "recover", "--yes"))).isEqualTo(id);

    second.awaitReady();
    assertThat(second.http().get("/v1/values/a").body()).isEqualTo("content");
    first.stop();
    first.launch();
    first.awaitReady();
  }

  @Tag("faults")
  @Test
  void a_forced_recovery_prints_a_new_id_that_every_node_needs() {
    addSecondMember();
    second.stop();
    first.stop();
    first.launch();

    DatabaseId recovered = printedId(pawl(first, "recover", "--force"));

    assertThat(recovered).isNotEqualTo(id);
    first.stop();
    assertThatThrownBy(first::launch).hasMessageContaining("DATABASE_MISMATCH");
    first.database = recovered;
    first.launch();
    second.database = recovered;
    assertThatThrownBy(second::launch).hasMessageContaining("DATABASE_MISMATCH");
    second.data = directory.resolve("empty");
    second.launch();
    second.awaitReady();
    assertThat(second.http().get("/v1/values/a").body()).isEqualTo("content");
  }

  @Tag("faults")
  @Test
  void a_node_whose_volume_is_mounted_late_halts_and_then_resumes_its_member() throws IOException {
    try (TestNode third = new TestNode(Files.createDirectory(directory.resolve("third")))) {
      addSecondMember();
      third.name = "n3";
      third.kek = first.kek;
      third.join = second.join;
      third.database = id;
      third.launch();
      third.awaitSettled();
      String member = third.http().status().id();
      third.stop();
      Map<Path, HashCode> before = TestDirectories.hashes(third.data);
      Path volume = Files.move(third.data, directory.resolve("volume"));
      third.jvmOptions = List.of();
      third.launch();
      third.http().awaitNotReady("MEMBER_DATA_MISSING");

      // Two renames stand in for the mount, which needs privileges.
      Files.move(third.data, directory.resolve("hidden"));
      Files.move(volume, third.data);

      assertThat(third.awaitExit()).as(third::output).isEqualTo(16);
      assertThat(third.output()).contains("DIRECTORY_REPLACED");
      assertThat(TestDirectories.hashes(third.data)).isEqualTo(before);

      third.jvmOptions = null;
      third.launch();
      third.awaitReady();
      assertThat(third.http().status().id()).isEqualTo(member);
    }
  }

  private void addSecondMember() {
    second.launch();
    second.awaitSettled();
  }

  private String backUp() {
    String file = directory.resolve("backup").toString();
    assertThat(pawl(first, "backup", "create", file).code()).isZero();
    return file;
  }

  private static Output pawl(TestNode node, String... command) {
    String[] options = {"--addr", node.http().url(), Output.UNTIL_DEADLINE};
    return Output.of(ObjectArrays.concat(command, options, String.class));
  }

  private static DatabaseId printedId(Output output) {
    String label = "Database ID: ";
    List<String> lines = output.out().lines().filter(line -> line.startsWith(label)).toList();
    assertThat(lines).as("%s", output).hasSize(1);
    return DatabaseId.parse(lines.get(0).substring(label.length()));
  }
}
