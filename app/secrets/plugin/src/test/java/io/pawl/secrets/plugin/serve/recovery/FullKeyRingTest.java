// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.key.KeyRing;
import io.pawl.secrets.plugin.harness.KeyRings;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new cluster needs two keys of its own, even if it inherits a full ring. */
@Tag("long")
final class FullKeyRingTest {
  @TempDir Path directory;

  @Test
  void a_cluster_with_a_full_ring_is_recovered_and_its_backup_restores() throws IOException {
    try (TestNode node = new TestNode(directory).start()) {
      node.http().put("db", "s3cret");
      KeyRings.growTo(KeyRing.MAX_KEYS, node);

      node.stop();
      TestDirectories.copy(node.data, directory.resolve("moved"));
      node.data = directory.resolve("moved");
      node.launch();
      pawl(node, "recover", "--yes");
      assertServes(node);

      String backup = directory.resolve("backup").toString();
      pawl(node, "backup", "create", backup);
      assertThat(Output.of("backup", "check", backup, "--kek=" + node.kek).out())
          .contains("4096 keys");

      node.stop();
      node.data = directory.resolve("empty");
      node.launch();
      pawl(node, "init", "--from", backup);
      assertServes(node);

      pawl(node, "restore", backup, "--yes", "--force", "--save=" + backup + ".undo");
      assertServes(node);
    }
  }

  private static void assertServes(TestNode node) {
    node.awaitSettled();
    assertThat(node.http().get("/v1/values/db").body()).isEqualTo("s3cret");
    assertThat(node.http().put("new", "value").statusCode()).isEqualTo(204);
  }

  private static void pawl(TestNode node, String... command) {
    String[] options = {"--addr=" + node.http().url(), Output.UNTIL_DEADLINE};
    Output output = Output.of(ObjectArrays.concat(command, options, String.class));
    assertThat(output.code()).as(output.err()).isZero();
  }
}
