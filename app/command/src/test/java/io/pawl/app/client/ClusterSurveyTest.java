// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpExchange;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.RaftMember;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSurveyTest {
  private static final ClusterId CLUSTER = new ClusterId(1, 1);
  private static final String NOWHERE = "127.0.0.1:1";

  private final List<ScriptedMember> nodes = new ArrayList<>();

  @AfterEach
  void stopNodes() {
    nodes.forEach(ScriptedMember::close);
  }

  @Test
  void a_partitioned_node_leads_to_the_majority_which_gets_the_removal() {
    ScriptedMember majority =
        listing(
            up("n2-0", "leader", CLUSTER),
            up("n3-new", "follower", CLUSTER),
            down("n1-0", NOWHERE));
    ScriptedMember partitioned =
        listing(
            up("n1-0", "candidate", CLUSTER),
            down("n2-0", addressOf(majority)),
            down("n3-old", NOWHERE));

    try (OperatorClient operator = connect(partitioned)) {
      assertThat(operator.survey().sides().get(0).list().leader()).contains("n2");
      operator.removeMember("n3");
    }

    assertThat(majority.requests()).contains("DELETE /v1/members/n3-new ");
  }

  @ParameterizedTest
  @CsvSource({"fenced, 1, 1", "candidate, 1, 2", "fenced, 2, 2"})
  void an_old_cluster_is_a_side_if_it_runs_or_has_another_database(
      String oldRole, long newDatabase, int sides) {
    ScriptedMember old = listing(up("n1-0", oldRole, CLUSTER), down("n2-0", NOWHERE));
    ScriptedMember recovered = listing(up("n2-1", "leader", new ClusterId(newDatabase, 2)));

    try (OperatorClient operator = connect(old, recovered)) {
      assertThat(operator.survey().sides()).hasSize(sides);
    }
  }

  @Test
  @Tag("faults")
  void only_a_recovery_waits_for_a_slow_node() {
    ScriptedMember quick = listing(up("n1-0", "candidate", CLUSTER), down("n2-0", NOWHERE));
    CountDownLatch resumed = new CountDownLatch(1);
    ScriptedMember slow =
        start(request -> {
          Uninterruptibles.awaitUninterruptibly(resumed);
          list(request, up("n2-0", "leader", CLUSTER));
        });

    try (OperatorClient operator = connect(slow, quick)) {
      CompletableFuture<ClusterSurvey> beforeRecovery =
          CompletableFuture.supplyAsync(operator::surveyBeforeRecovery);
      for (int i = 0; i < 2; i++) {
        assertThat(operator.survey().problems()).containsExactly(slow.address() + ": Unreachable.");
      }
      resumed.countDown();

      assertThat(beforeRecovery.join().sides().get(0).list().leader()).contains("n2");
    }
  }

  @Test
  void a_recovery_goes_to_the_first_address_even_after_a_failover() {
    ScriptedMember first =
        start(request -> ScriptedMember.problem(request, 503, ClusterError.NOT_INITIALIZED));
    ScriptedMember second = listing(up("n2-0", "copied", CLUSTER));

    try (OperatorClient operator = connect(first, second)) {
      assertThat(operator.memberNames()).hasSize(1);
      assertThatThrownBy(() -> operator.recover(/* force= */ false, List.of("a:1", "b:2")))
          .hasMessageContaining("NOT_INITIALIZED");
    }

    assertThat(first.requests()).contains("POST /v1/cluster?from=data&peer=a%3A1&peer=b%3A2 ");
  }

  private ScriptedMember start(ScriptedMember.Script script) {
    ScriptedMember node = ScriptedMember.start(script);
    nodes.add(node);
    return node;
  }

  /// Starts a node that lists these members, and acknowledges every write.
  private ScriptedMember listing(String... members) {
    return start(request -> {
      if (request.getRequestMethod().equals("GET")) {
        list(request, members);
      } else {
        ScriptedMember.json(request, 200, "{\"revision\": 18}");
      }
    });
  }

  private static void list(HttpExchange request, String... members) throws IOException {
    ScriptedMember.json(request, 200, "{\"members\": [%s]}".formatted(String.join(", ", members)));
  }

  private static OperatorClient connect(ScriptedMember... nodes) {
    String addresses = Stream.of(nodes).map(ScriptedMember::address).collect(joining(","));
    return new OperatorClient(Connection.onLoopback(addresses).withTimeout(Duration.ofMinutes(2)));
  }

  private static String addressOf(ScriptedMember node) {
    return URI.create(node.address()).getAuthority();
  }

  private static String down(String id, String address) {
    return """
    {"name": "%s", "id": "%s", "address": "%s", "listen": "b:1", "state": "down"}\
    """
        .formatted(RaftMember.nodeOf(id), id, address);
  }

  /// A leader or a follower reports n2 as the leader.
  private static String up(String id, String role, ClusterId cluster) {
    String leader = List.of("leader", "follower").contains(role) ? "n2" : "";
    return """
    {"name": "%s", "id": "%s", "address": "a:1", "listen": "b:1", "state": "up",
     "role": "%s", "leader": "%s", "term": 2, "applied": 7, "committed": 7, "revision": 3,
     "last": {"term": 2, "index": 8}, "engine": "mvstore", "version": "5.0.0",
     "supported_version": 6, "cluster_version": 6, "kek": {"kind": "file", "ids": []},
     "cluster": "%s", "disk": {"free": 1, "reserve": 0}}\
    """
        .formatted(RaftMember.nodeOf(id), id, role, leader, cluster);
  }
}
