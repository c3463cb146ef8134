// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.core.harness.Network;
import io.pawl.secrets.plugin.harness.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** The leader's heartbeats still arrive, so the follower's own requests must reveal the fault. */
@Tag("long")
@EnabledOnOs(value = LINUX, disabledReason = "Needs loopback addresses other than 127.0.0.1")
final class IsolatedFollowerTest {
  @TempDir Path directory;

  @Test
  void a_follower_that_can_open_no_connection_reports_that_it_is_not_ready() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.NETWORK, "mvstore", "mvstore", "mvstore")) {
      int follower = (cluster.leader() + 1) % 3;

      Network.Rule firewall = cluster.network().stall(flow -> flow.initiator() == follower);

      assertThat(cluster.member(follower).notReadyReason()).isNotEmpty();
      assertThat(cluster.member(follower).get("/metrics").body()).contains("pawl_ready 0");
      firewall.remove();
      cluster.awaitReady();
    }
  }
}
