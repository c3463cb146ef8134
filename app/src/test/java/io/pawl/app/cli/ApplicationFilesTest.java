// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.pawl.app.harness.TestNode;
import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the {@code pawl} command makes of the files of an application on the core. */
@Tag("faults")
final class ApplicationFilesTest {
  @TempDir private static Path home;
  private static Path kek;
  private static Path data;
  private static Path backup;

  @BeforeAll
  static void runApplication() {
    kek = TestNode.newKek(home.resolve("kek"));
    data = home.resolve("data");
    backup = home.resolve("backup");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.file(kek)).store("mvstore");
    try (Node node = builder.database(builder.create()).start()) {
      List.of("a", "b", "c").forEach(key -> join(Ledger.put(node.database(), key, "value")));
      node.backUp(backup);
    }
  }

  @Test
  void the_offline_checks_count_its_ciphertexts() {
    assertThat(Output.of("backup", "check", backup.toString(), "--kek=" + kek).out())
        .contains(" 3 ciphertexts");
    for (Path path : List.of(backup, data)) {
      Output nonces = Output.of("check-nonces", path.toString(), "--kek=" + kek);
      assertThat(nonces.code()).as("%s", nonces).isZero();
      assertThat(nonces.out()).containsPattern("(?m)^\\d+ +3$");
    }
  }

  @Test
  void the_backup_commands_show_its_tables() {
    for (String command : List.of("check", "list")) {
      assertThat(Output.of("backup", command, backup.toString(), "--kek=" + kek).out())
          .containsPattern("TABLE +ROWS +BYTES\nentry +3 +18\n")
          .doesNotContain("0 values");
    }
    assertThat(Output.of("backup", "get", backup.toString(), "entry/a", "--kek=" + kek).err())
        .contains("WRONG_DATABASE_KIND");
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

  @Test
  void the_secret_store_refuses_its_directory_and_changes_nothing() throws IOException {
    Map<Path, HashCode> before = TestDirectories.hashes(data);

    Output serve =
        Output.of(
            "serve",
            "--node=n1",
            "--data=" + data,
            "--kek=" + kek,
            "--listen=" + PortRange.OF_THIS_JVM.next(),
            "--http=" + PortRange.OF_THIS_JVM.next());

    assertThat(serve.err()).contains("WRONG_DATABASE_KIND", "application");
    assertThat(TestDirectories.hashes(data)).isEqualTo(before);
  }

  @Test
  void a_directory_from_an_earlier_release_is_marked_once_its_node_is_ready(@TempDir Path directory)
      throws IOException {
    NodeBuilder builder = Node.builder().data(directory).kek(KekSource.file(kek)).store("mvstore");
    builder.database(builder.create());
    Path marker = directory.resolve("pawl.internal/kind/application");
    Files.delete(marker);

    try (Node node = builder.start()) {
      assertThat(node.health().isReady()).isTrue();
      Deadline.await(() -> Files.exists(marker));
    }
  }

  @Test
  void an_application_refuses_the_files_of_the_secret_store(@TempDir Path directory) {
    Path secrets = directory.resolve("backup");
    try (TestNode node = new TestNode(directory)) {
      node.engine = "mvstore";
      node.kek = kek;
      node.start();
      assertThat(node.http().put("a", "value").statusCode()).isEqualTo(204);
      assertThat(
              Output.of("backup", "create", secrets.toString(), "--addr=" + node.http().url())
                  .code())
          .isZero();
      node.stop();

      assertThatThrownBy(
              Node.builder().data(node.data).kek(KekSource.file(kek)).store("mvstore")::start)
          .hasMessageStartingWith("WRONG_DATABASE_KIND");
    }
    assertThat(Output.of("backup", "check", secrets.toString(), "--kek=" + kek).out())
        .contains("1 values");
    assertThat(
            Output.of(
                    "database",
                    "restore",
                    secrets.toString(),
                    "--node=n1",
                    "--data=" + directory.resolve("new"),
                    "--store=mvstore",
                    "--kek=" + kek)
                .err())
        .contains("pawl init --from");
  }

  @Test
  void the_secret_store_refuses_its_backup_and_keeps_working(@TempDir Path directory) {
    try (TestNode node = new TestNode(directory)) {
      node.engine = "mvstore";
      node.kek = kek;
      node.launch();
      String address = "--addr=" + node.http().url();
      assertThat(Output.of("init", "--from=" + backup, address).err()).contains("TABLE_UNKNOWN");
      node.initializeIfNeeded();
      node.awaitReady();
      assertThat(node.http().put("before", "kept").statusCode()).isEqualTo(204);

      Output restore =
          Output.of(
              "restore",
              backup.toString(),
              "--yes",
              "--force",
              "--save=" + directory.resolve("undo"),
              address);

      assertThat(restore.err()).contains("TABLE_UNKNOWN");
      assertThat(Output.of("get", "secret/before", address).out()).contains("kept");
      assertThat(node.http().put("after", "accepted").statusCode()).isEqualTo(204);
    }
  }

  @Test
  void its_node_does_not_join_the_secret_store(@TempDir Path directory) {
    try (TestNode store = new TestNode(directory)) {
      store.engine = "mvstore";
      store.kek = kek;
      store.start();
      String http = "127.0.0.1:" + PortRange.OF_THIS_JVM.next();
      NodeBuilder builder =
          Node.builder()
              .name("application")
              .database(store.clusterId().database().toString())
              .data(directory.resolve("application"))
              .kek(KekSource.file(kek))
              .store("mvstore")
              .listen("127.0.0.1:" + PortRange.OF_THIS_JVM.next(), http)
              .peers(http, URI.create(store.http().url()).getAuthority())
              .allowAnyLocalUserToReadKeysAndDeleteRows();

      try (Node node = builder.start()) {
        assertThatThrownBy(() -> node.awaitReady(Deadline.TIMEOUT))
            .hasMessageContaining("WRONG_DATABASE_KIND");
      }
      assertThat(store.http().put("after", "accepted").statusCode()).isEqualTo(204);
    }
  }
}
