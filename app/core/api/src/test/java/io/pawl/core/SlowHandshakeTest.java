// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Raft connections that take seconds to set up, as in a cold JVM, and are fast afterwards.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SlowHandshakeTest {
  private static final Duration HANDSHAKE = Duration.ofMillis(4500);

  @TempDir Path home;

  @Test
  void a_node_that_is_slow_to_accept_connections_joins_and_restarts() throws IOException {
    try (Nodes nodes = new Nodes(home, 3);
        SlowProxy proxy = new SlowProxy(nodes.raft(2))) {
      nodes.start(0).awaitReady(TIMEOUT);
      nodes.start(1).awaitReady(TIMEOUT);
      proxy.delayNewConnections(HANDSHAKE);
      NodeBuilder slow = nodes.builder(2).advertise(proxy.address(), nodes.http(2));

      nodes.start(2, slow).awaitReady(TIMEOUT);
      nodes.stop(2);
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.start(2, slow).awaitReady(TIMEOUT);

      assertThat(join(Ledger.get(nodes.database(2), "key"))).contains("value");
    }
  }

  @Test
  void a_follower_relays_its_calls_to_a_leader_that_is_slow_to_accept_connections()
      throws IOException {
    try (Nodes nodes = new Nodes(home, 2);
        SlowProxy first = new SlowProxy(nodes.raft(0));
        SlowProxy second = new SlowProxy(nodes.raft(1))) {
      List<SlowProxy> proxies = List.of(first, second);
      nodes.startAll(
          node -> nodes.builder(node).advertise(proxies.get(node).address(), nodes.http(node)));
      int leader = nodes.leader();

      proxies.get(leader).delayNewConnections(HANDSHAKE);
      proxies.get(leader).disconnect();

      join(Ledger.put(nodes.database(1 - leader), "key", "value"));
      assertThat(join(Ledger.get(nodes.database(leader), "key"))).contains("value");
    }
  }
}
