// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes whose bind addresses differ from those that they advertise. */
@Execution(ExecutionMode.CONCURRENT)
final class AdvertisedAddressTest {
  private static final String UNRESOLVABLE = "pawl-0.pawl.invalid";

  @TempDir Path directory;

  @Test
  void a_node_serves_under_an_advertised_name_that_does_not_resolve() throws IOException {
    try (TestNode node = new TestNode(directory)) {
      node.engine = "mvstore";
      node.bindHost = "127.0.0.1";
      node.setHost(UNRESOLVABLE);
      node.join = List.of(node.httpAddress());
      node.launch();
      Deadline.await(
          () -> "it ignores its own address in --join: " + node.http().notReadyReason(),
          () -> node.http().notReadyReason().contains("Started without --join"));
      node.initializeIfNeeded();
      node.awaitReady();

      assertThat(node.http().put("a", "content").statusCode()).isEqualTo(204);
      assertThat(node.http().status().listen()).isEqualTo(node.listen.toString());
      assertThat(node.http().status().address()).isEqualTo(node.httpAddress().toString());
      assertThat(getWithHost(node, UNRESOLVABLE)).startsWith("HTTP/1.1 200");
      assertThat(getWithHost(node, "attacker.example")).startsWith("HTTP/1.1 403");
    }
  }

  private static String getWithHost(TestNode node, String host) throws IOException {
    return node.http()
        .sendRaw("GET /v1/values/a HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
  }

  @Test
  void advertising_loopback_does_not_allow_a_wildcard_without_tls() {
    try (TestNode node = new TestNode(directory)) {
      node.bindHost = "0.0.0.0";

      assertThatThrownBy(node::launch).hasMessageStartingWith("TLS_REQUIRED");
    }
  }

  @Test
  @Tag("faults")
  void a_member_keeps_its_identity_when_only_its_bind_address_changes() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore", "mvstore")) {
      TestNode node = cluster.node(1);
      String id = node.http().status().id();
      node.stop();

      node.bindHost = "0.0.0.0";
      node.security = new Security(null, null, Set.of(), true);
      node.start();

      assertThat(node.http().put("a", "content").statusCode()).isEqualTo(204);
      assertThat(node.http().status().id()).isEqualTo(id);
    }
  }
}
