// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.domain.key.DatabaseId;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands judge a secret store by every address, and not by the first. */
@Tag("faults")
final class SecretStoreSurveyTest {
  @TempDir private Path home;

  private String addresses = "";

  @Test
  void a_partitioned_first_address_is_not_taken_for_the_cluster() throws IOException {
    try (TestCluster cluster =
        new TestCluster(home, TestCluster.Kind.NETWORK, "mvstore", "mvstore", "mvstore")) {
      connectTo(cluster.node(0), cluster.node(1), cluster.node(2));
      cluster.network().reset(flow -> flow.involves(0));
      assertThat(pawl("put secret/a b=c").code()).isZero();

      assertThat(pawl("members list").code()).isZero();
      assertThat(pawl("status").out()).contains("serving");
      assertThat(pawl("recover").out()).contains("nothing to recover");
      assertThat(pawl("recover --force").err()).contains("RECOVERY_REFUSED");
      assertThat(pawl("members remove n1").code()).isZero();
      assertThat(pawl("members list").out()).contains("n2-", "n3-").doesNotContain("n1-");
    }
  }

  @Test
  void a_cluster_that_rejects_the_token_is_shown_as_a_side() throws IOException {
    try (TestNode own = new TestNode(Files.createDirectory(home.resolve("own"))).start();
        TestNode other = new TestNode(Files.createDirectory(home.resolve("other"))).start()) {
      connectTo(own, other);
      logIn(pawl("token create erin").out());
      Output accepted = pawl("status");
      connectTo(other, own);
      Output rejected = pawl("status");

      for (Output status : List.of(accepted, rejected)) {
        assertThat(status.out())
            .contains(own.clusterId().toString(), other.clusterId().toString(), "TOKEN_UNKNOWN");
        assertThat(status.err()).contains("CLUSTER_SPLIT");
      }
    }
  }

  @Test
  void the_status_spends_one_use_of_a_token() {
    try (TestNode node = new TestNode(home).start()) {
      connectTo(node);
      String created =
          node.http()
              .send(
                  "POST", "/v1/auth/token/create", "{\"policies\": [\"default\"], \"num_uses\": 3}")
              .body();
      logIn(created.replaceFirst("(?s).*\"client_token\":\"([^\"]+)\".*", "$1"));

      assertThat(pawl("status").err()).contains("Only one node was asked");
      assertThat(pawl("status").out()).contains("serving");
      assertThat(pawl("status").err()).contains("TOKEN_UNKNOWN");
    }
  }

  @Test
  void an_empty_node_gives_its_reason_although_it_cannot_verify_a_token() throws IOException {
    try (TestCluster cluster = new TestCluster(home, TestCluster.Kind.AUDITED, "mvstore");
        PawlClient operator = cluster.client(0)) {
      String token = InitCommand.createOperatorToken(operator).token();
      TestNode empty = cluster.node(cluster.add("mvstore"));
      empty.database = new DatabaseId(1);
      empty.launch();

      try (PawlClient user = cluster.client(0, token)) {
        assertThat(user.cluster().survey().problems())
            .singleElement()
            .asString()
            .contains("NOT_INITIALIZED");
      }
    }
  }

  private void connectTo(TestNode... nodes) {
    addresses = Stream.of(nodes).map(node -> node.http().url()).collect(joining(","));
  }

  private void logIn(String token) {
    assertThat(pawl("login token", token).out()).startsWith("Logged in.");
  }

  private Output pawl(String command) {
    return pawl(command, "");
  }

  private Output pawl(String command, String input) {
    String line = "%s --addr=%s %s".formatted(command, addresses, Output.UNTIL_DEADLINE);
    return Output.run(Optional.of(home), input, new ByteArrayOutputStream(), line.split(" "));
  }
}
