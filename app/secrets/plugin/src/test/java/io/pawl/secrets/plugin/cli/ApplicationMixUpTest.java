// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.hash.HashCode;
import io.pawl.app.cli.ApplicationCluster;
import io.pawl.app.cli.Output;
import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** An operator takes an application on the core for the secret store, or the other way around. */
@Tag("faults")
final class ApplicationMixUpTest {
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
  void no_value_is_read_from_its_backup() {
    assertThat(Output.of("backup", "get", backup.toString(), "entry/a", "--kek=" + kek).err())
        .contains("WRONG_DATABASE_KIND");
  }

  @Test
  void the_commands_of_the_secret_store_say_that_they_do_not_apply(@TempDir Path directory)
      throws IOException {
    try (ApplicationCluster cluster = new ApplicationCluster(directory, 1)) {
      cluster.startAll(cluster::builder);
      join(Ledger.put(cluster.node(0).database(), "key", "value"));
      String large = Files.write(directory.resolve("large"), new byte[1 << 20]).toString();
      List<List<String>> commands =
          List.of(
              List.of("init"),
              List.of("init", "--from=" + large),
              List.of("restore", large, "--yes", "--force", "--save=" + directory.resolve("undo")),
              List.of("get", "secret/a"),
              List.of("list", "secret/"),
              List.of("delete", "secret/a"),
              List.of("token", "create", "app:a"),
              List.of("policy", "list"));

      Logger logger = (Logger) LoggerFactory.getLogger("io.pawl.core");
      ListAppender<ILoggingEvent> log = new ListAppender<>();
      log.start();
      logger.addAppender(log);

      for (List<String> command : commands) {
        assertThat(cluster.run(command.toArray(String[]::new)).err())
            .as("%s", command)
            .contains("WRONG_DATABASE_KIND", "pawl database restore");
      }
      logger.detachAppender(log);
      assertThat(log.list)
          .noneMatch(event -> event.getFormattedMessage().contains("Operator alice"));
      assertThat(join(Ledger.get(cluster.node(0).database(), "key"))).contains("value");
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
