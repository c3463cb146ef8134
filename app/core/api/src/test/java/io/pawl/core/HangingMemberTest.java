// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that stops responding, but keeps its connections open.
@Tag("long")
final class HangingMemberTest {
  @TempDir Path home;

  @Test
  void a_rekey_gives_up_on_a_member_that_hangs_during_its_erasure() throws IOException {
    FaultyEngine engine = new FaultyEngine();
    try (Nodes nodes = new Nodes(home, 2);
        SlowProxy proxy = new SlowProxy(nodes.http(1))) {
      nodes.start(0).awaitReady(TIMEOUT);
      nodes
          .start(1, nodes.builder(1).store(engine).advertise(nodes.raft(1), proxy.address()))
          .awaitReady(TIMEOUT);
      engine.beforeOpen = proxy::stall;

      assertThatThrownBy(() -> join(nodes.database(0).async().keys().rekey()))
          .hasMessageContainingAll("COMPACTION_INCOMPLETE", "n1");

      engine.beforeOpen = () -> {};
      proxy.resume();
      nodes.database(0).keys().rekey();
    }
  }
}
