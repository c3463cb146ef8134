// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the `pawl` command makes of the files of an application.
@Tag("faults")
final class ApplicationFilesTest {
  @TempDir private static Path home;
  private static Path kek;
  private static Path data;
  private static Path backup;

  @BeforeAll
  static void runApplication() {
    kek = home.resolve("kek");
    KekSource.generate(kek);
    data = home.resolve("data");
    backup = home.resolve("backup");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.file(kek)).store("mvstore");
    try (Node node = builder.database(builder.create()).start()) {
      List.of("a", "b", "c").forEach(key -> join(Ledger.put(node.database(), key, "value")));
      node.backUp(backup);
    }
  }

  @Test
  void the_offline_checks_count_its_rows_and_its_commits() {
    assertThat(Output.of("backup", "check", backup.toString(), "--kek=" + kek).out())
        .contains(" 3 rows");
    Output nonces = Output.of("check-nonces", data.toString(), "--kek=" + kek);
    assertThat(nonces.code()).as("%s", nonces).isZero();
    assertThat(nonces.out()).containsPattern("(?m)^\\d+ +3$");
  }

  @Test
  void the_backup_commands_show_its_tables() {
    for (String command : List.of("check", "list")) {
      assertThat(Output.of("backup", command, backup.toString(), "--kek=" + kek).out())
          .containsPattern("TABLE +ROWS +BYTES\nentry +3 +18\n")
          .doesNotContain("0 values");
    }
  }

  @Test
  void its_backup_is_restored_once_and_under_a_new_id(@TempDir Path directory) {
    String[] restore = {
      "database",
      "restore",
      backup.toString(),
      "--node=n1",
      "--data=" + directory,
      "--store=mvstore",
      "--kek=" + kek
    };

    String id = ApplicationCluster.databaseIn(Output.of(restore));

    assertThat(Node.databaseIdOf(data)).isPresent().isNotEqualTo(Optional.of(id));
    assertThat(Output.of(restore).err())
        .contains("ALREADY_INITIALIZED", id)
        .doesNotContain("--join");
    try (Node node =
        Node.builder()
            .data(directory)
            .kek(KekSource.file(kek))
            .store("mvstore")
            .database(id)
            .start()) {
      assertThat(join(Ledger.get(node.database(), "b"))).contains("value");
    }
  }
}
