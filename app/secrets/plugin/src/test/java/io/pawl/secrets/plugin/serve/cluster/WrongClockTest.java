// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class WrongClockTest {
  /** Longer than the TTL of the tokens in this test. */
  private static final Duration ERROR = Duration.ofDays(60);

  @TempDir Path directory;

  @Test
  void a_single_node_distrusts_its_clock_from_the_instant_that_it_jumps() {
    try (TestNode node = new TestNode(directory).start()) {
      String token = createExpiringToken(node);

      for (Duration jump : new Duration[] {ERROR, ERROR.negated()}) {
        node.clockError = jump;
        assertRefuses(node, token, "clock has jumped");

        node.clockError = Duration.ZERO;
        assertServes(node, token);
      }
    }
  }

  @Test
  @Tag("faults")
  void a_leader_whose_clock_jumps_hands_over_and_sweeps_nothing() throws IOException {
    try (TestCluster cluster = threeMembers()) {
      int first = cluster.leader();
      TestNode leader = cluster.node(first);
      String token = createExpiringToken(leader);

      leader.clockError = ERROR;
      assertRefuses(leader, token, "clock");
      Deadline.await(() -> "another member leads", () -> cluster.leader() != first);
      assertServes(cluster.node((first + 1) % 3), token);
      assertServes(cluster.node((first + 2) % 3), token);

      leader.clockError = Duration.ZERO;
      assertServes(leader, token);
    }
  }

  @Test
  @Tag("faults")
  void a_member_that_starts_with_a_wrong_clock_serves_once_a_majority_agrees() throws IOException {
    try (TestCluster cluster = threeMembers()) {
      TestNode wrong = cluster.node(2);
      String token = createExpiringToken(wrong);
      cluster.stop(2);

      wrong.clockError = Duration.ofDays(-1);
      cluster.start(2);
      // Until it has compared its clock, it refuses requests with NO_LEADER instead.
      Deadline.await(
          () -> "the member has compared its clock",
          () -> wrong.http().notReadyReason().contains("seconds behind"));
      assertRefuses(wrong, token, "seconds behind");
      assertServes(cluster.node(0), token);

      cluster.node(1).clockError = wrong.clockError;
      assertServes(wrong, token);
      assertServes(cluster.node(1), token);
      TestHttpClient outvoted = cluster.member(0);
      Deadline.await(
          () -> "the first member is outvoted",
          () -> outvoted.notReadyReason().contains("seconds ahead"));
    }
  }

  @Test
  @Tag("faults")
  void two_members_that_disagree_serve_reads_and_let_a_third_join() throws IOException {
    try (TestCluster cluster = threeMembers()) {
      String token = createExpiringToken(cluster.node(0));
      assertServes(cluster.node(0), token);
      cluster.stopAll();

      cluster.node(1).clockError = Duration.ofSeconds(30);
      cluster.start(0);
      cluster.start(1);
      for (TestHttpClient http : List.of(cluster.member(0), cluster.member(1))) {
        Deadline.await(
            () -> "the member disputes the time, but serves a read",
            () ->
                http.notReadyReason().contains("the other members'")
                    && http.send("GET", "/v1/values/a", "", "X-Vault-Token", token)
                        .body()
                        .equals("accepted"));
        assertThat(http.put("a", "refused").body()).contains("CLOCK_UNTRUSTED");
      }

      cluster.removeMember(2);
      int replacement = cluster.add("mvstore", cluster.node(2).name);
      cluster.start(replacement);
      assertServes(cluster.node(replacement), token);
      assertServes(cluster.node(0), token);
    }
  }

  private TestCluster threeMembers() throws IOException {
    return new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore");
  }

  private static String createExpiringToken(TestNode node) {
    String request = "{\"name\": \"app\", \"operator\": true, \"ttl_seconds\": 2592000}";
    String response = node.http().send("POST", "/v1/tokens", request).body();
    return Json.read(response, AccessApi.CreateTokenResponse.class).token();
  }

  private static void assertRefuses(TestNode node, String token, String reason) {
    TestHttpClient http = node.http();
    assertThat(http.put("a", "refused").body()).contains("CLOCK_UNTRUSTED", reason);
    HttpResponse<String> read = http.send("GET", "/v1/revision", "", "X-Vault-Token", token);
    assertThat(read.statusCode()).as(read.body()).isEqualTo(503);
    assertThat(http.notReadyReason()).contains("clock");
    assertThat(http.send("GET", "/metrics", "", "X-Vault-Token", token).body())
        .contains("pawl_clock_trusted 0");
  }

  private static void assertServes(TestNode node, String token) {
    node.awaitReady();
    HttpResponse<String> write = node.http().put("a", "accepted", "X-Vault-Token", token);
    assertThat(write.statusCode()).as(write.body()).isEqualTo(204);
  }
}
