// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leader's heartbeats arrive, so only the leader can end its term.
@Tag("long")
final class UnreachableLeaderTest {
  private static final int SIZE = 3;

  @TempDir Path home;

  @Test
  void a_leader_that_nobody_can_connect_to_transfers_leadership() throws IOException {
    try (ResourceStack proxies = new ResourceStack();
        Nodes nodes = new Nodes(home, SIZE)) {
      List<SlowProxy> raftPorts = new ArrayList<>();
      for (int node = 0; node < SIZE; node++) {
        raftPorts.add(proxies.add(new SlowProxy(nodes.raft(node))));
      }
      nodes.startAll(
          node -> nodes.builder(node).advertise(raftPorts.get(node).address(), nodes.http(node)));
      int leader = nodes.leader();
      Database follower = nodes.database((leader + 1) % SIZE);

      raftPorts.get(leader).stall();

      Deadline.await(
          () -> "a follower accepts a write",
          () -> catchThrowable(() -> join(Ledger.put(follower, "key", "value"))) == null);
      raftPorts.get(leader).resume();
      nodes.get(leader).awaitReady(Deadline.TIMEOUT);
      assertThat(join(Ledger.get(nodes.database(leader), "key"))).contains("value");
    }
  }
}
