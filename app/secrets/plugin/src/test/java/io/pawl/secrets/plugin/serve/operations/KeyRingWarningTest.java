// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static io.pawl.app.cli.Output.UNTIL_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.KeyRings;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class KeyRingWarningTest {
  private static final String WARNING = "The key ring holds";

  @TempDir Path directory;

  @Test
  void the_status_warns_while_the_ring_is_more_than_half_full() throws IOException {
    try (TestNode node = new TestNode(directory).start()) {
      String address = "--addr=" + node.http().url();
      KeyRings.growTo(KeyRing.MAX_KEYS / 2 + 2, node);

      Deadline.await(() -> node.http().get("/v1/status").body().contains(WARNING));

      assertThat(Output.of("status", address, UNTIL_DEADLINE).out())
          .contains(WARNING + " more than half of at most 4096 keys", "pawl keys retire");
      assertThat(Output.of("members", "list", address, UNTIL_DEADLINE).out()).contains(WARNING);
      assertThat(node.http().get("/metrics").body())
          .contains(
              "pawl_key_ring_keys 2050",
              "pawl_key_ring_limit 4096",
              "pawl_warning{kind=\"key_ring_filling_up\"} 1.0");

      assertThat(Output.of("keys", "retire", "1", "2", address, UNTIL_DEADLINE).out())
          .contains("retired: key 1,", "retired: key 2,");

      Deadline.await(() -> !node.http().get("/v1/status").body().contains(WARNING));
    }
  }
}
