// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.KekSource;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the KEK of the secret store, which takes the old one as an option. */
final class KekReplaceCommandTest {
  @TempDir private Path directory;

  @Test
  void after_a_replacement_no_file_needs_the_old_kek() throws IOException {
    try (TestNode node = new TestNode(directory)) {
      node.engine = "mvstore";
      node.start();
      assertThat(node.http().put("a", "content").statusCode()).isEqualTo(204);
      assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
      node.stop();
      node.oldKek = node.kek;
      node.kek = TestNode.newKek(directory.resolve("next"));
      node.start();

      String[] replace = {"kek", "replace", "--addr", node.http().url(), Output.UNTIL_DEADLINE};
      assertThat(Output.of(replace).out())
          .startsWith("rewrapped: 2 keys, revision ")
          .contains(
              "needs only KEK %s, so n1 can restart".formatted(KekSource.file(node.kek).id()));
      assertThat(TestDirectories.listRecursively(node.data))
          .map(file -> file.getFileName().toString())
          .filteredOn(name -> name.matches("log_.*|snapshot\\.\\d+_\\d+"))
          .as("one snapshot, and the segment with the entry that it ends with")
          .hasSize(2);
      assertThat(Output.of(replace).out()).startsWith("unchanged: ");
      node.stop();

      node.oldKek = null;
      String kek = node.kek.toString();
      assertThat(Output.of("check-nonces", node.data.toString(), "--kek", kek).code()).isZero();
      assertThat(node.start().http().get("/v1/values/a").body()).isEqualTo("content");
    }
  }
}
