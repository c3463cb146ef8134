// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.core.harness.Network;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** The leader's heartbeats arrive, so only the leader can end its term. */
@Tag("long")
@EnabledOnOs(value = LINUX, disabledReason = "Needs loopback addresses other than 127.0.0.1")
final class UnreachableLeaderTest {
  @TempDir static Path directory;

  /** Each test leaves it healthy. */
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster(directory, TestCluster.Kind.NETWORK, "mvstore", "mvstore", "mvstore");
  }

  @AfterAll
  static void close() throws IOException {
    cluster.close();
  }

  @Test
  void a_leader_that_nobody_can_connect_to_transfers_leadership() {
    int leader = cluster.leader();
    TestHttpClient follower = cluster.member((leader + 1) % 3);

    Network.Rule firewall =
        cluster.network().stall(flow -> flow.initiator() != leader && flow.involves(leader));

    Deadline.await(
        () -> "a follower accepts a write",
        () -> follower.send("PUT", "/v1/values/a", "1").statusCode() == 204);
    firewall.remove();
    cluster.awaitReady();
  }

  @Test
  void a_follower_that_can_open_no_connection_reports_that_it_is_not_ready() {
    int follower = (cluster.leader() + 1) % 3;

    Network.Rule firewall = cluster.network().stall(flow -> flow.initiator() == follower);

    assertThat(cluster.member(follower).notReadyReason()).isNotEmpty();
    assertThat(cluster.member(follower).get("/metrics").body()).contains("pawl_ready 0");
    firewall.remove();
    cluster.awaitReady();
  }
}
