// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.Ledger.ENTRIES;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stale reads on real nodes that have no quorum.
final class StaleReadTest {
  private static final Duration MOMENT = Duration.ofMillis(300);

  @Test
  void a_node_reads_during_an_outage_unless_its_state_may_have_gone_back(@TempDir Path home)
      throws IOException {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll();
      join(Ledger.put(nodes.database(0), "setting", "on"));
      assertThat(join(Ledger.get(nodes.database(1), "setting"))).contains("on");

      nodes.stop(0);
      assertThat(readStale(nodes, Deadline.TIMEOUT)).contains("on");

      nodes.start(1);
      assertThat(readStale(nodes, Deadline.TIMEOUT)).contains("on");

      nodes.wipe(1);
      nodes.start(1);
      assertThatThrownBy(() -> readStale(nodes, MOMENT))
          .hasMessageStartingWith("TRANSACTION_TIMED_OUT");
    }
  }

  private static Optional<String> readStale(Nodes nodes, Duration timeout) {
    return nodes.database(1).withTimeout(timeout).readStale(view -> view.get(ENTRIES, "setting"));
  }
}
