// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.kek.KekSource;
import io.pawl.app.node.Node;
import io.pawl.app.node.NodeSettings;
import io.pawl.app.serve.TestNode;
import io.pawl.domain.writer.NodeName;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests generating, checking and replacing a KEK. */
final class KekCommandTest {
  @TempDir private Path directory;

  @Test
  void a_generated_kek_is_usable_and_is_never_overwritten() {
    String kek = directory.resolve("kek").toString();

    assertThat(Output.of("kek", "generate", kek).out()).startsWith("Wrote a new KEK to " + kek);
    assertThat(Output.of("kek", "check", "--kek-file", kek).out())
        .startsWith(kek + ": usable file KEK, ID ");

    Output again = Output.of("kek", "generate", kek);
    assertThat(again.code()).isEqualTo(12);
    assertThat(again.err()).startsWith("KEK_EXISTS: ").hasLineCount(1);
  }

  @Test
  void replacing_the_kek_rewraps_all_keys_and_is_idempotent() {
    TestNode old = new TestNode(directory).start();
    old.stop();
    KekSource both =
        new KekSource.Replacing(
            new KekSource.InFile(TestNode.newKek(directory.resolve("next"))),
            new KekSource.InFile(old.kek));
    NodeSettings settings =
        new NodeSettings(
            new NodeName(old.name),
            old.data,
            old.engine,
            old.listen,
            old.httpAddress(),
            old.join,
            both,
            old.security,
            old.limits,
            null);

    Node node = Node.start(settings, fault -> {});
    try {
      String[] replace = {"kek", "replace", "--addr", old.http().url()};
      assertThat(Output.of(replace).out()).startsWith("rewrapped: 2 keys, revision ");
      assertThat(Output.of(replace).out())
          .isEqualTo("unchanged: all keys are already wrapped with the new KEK\n");
    } finally {
      node.close();
    }
  }
}
