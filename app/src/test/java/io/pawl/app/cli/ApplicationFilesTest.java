// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.harness.TestNode;
import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import java.nio.file.Path;
import java.util.List;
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
}
