// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** A follower that can reach the leader, but receives no log entries. */
@Tag("faults")
@EnabledOnOs(value = LINUX, disabledReason = "Needs loopback addresses other than 127.0.0.1")
final class LaggingFollowerTest {
  @TempDir Path directory;

  @Test
  void a_lagging_follower_uses_neither_stale_values_nor_stale_tokens() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.NETWORK, "mvstore", "mvstore", "mvstore")) {
      int leader = cluster.leader();
      int lagging = (leader + 1) % 3;
      TestHttpClient follower = cluster.member(lagging);
      PawlClient operator = cluster.client(leader);
      operator.access().allow("app:app", Level.WRITE, "secret/app/");
      AccessApi.CreateTokenResponse revoked =
          operator.access().createToken("app", false, Optional.empty());
      assertThat(
              follower
                  .put("app/a", TestCluster.SECRET + "old", "X-Vault-Token", revoked.token())
                  .statusCode())
          .isEqualTo(204);
      assertThat(follower.get("/v1/values/app/a").body()).endsWith("old");

      cluster.network().stall(flow -> flow.initiator() != lagging && flow.receiver() == lagging);
      operator.put("secret/app/a", TestCluster.SECRET + "new");
      operator.access().revokeToken(revoked.id());
      String fresh = operator.access().createToken("app", false, Optional.empty()).token();
      var read = async(() -> follower.get("/v1/values/app/a"));
      var freshRead =
          async(() -> follower.send("GET", "/v1/values/app/a", "", "X-Vault-Token", fresh));
      var freshWrite = async(() -> follower.put("app/b", "x", "X-Vault-Token", fresh));
      var revokedRead =
          async(
              () -> follower.send("GET", "/v1/values/app/a", "", "X-Vault-Token", revoked.token()));
      var revokedWrite =
          async(() -> follower.put("app/evil", "x", "X-Vault-Token", revoked.token()));
      Deadline.await(
          () -> "the follower has authorized the write against its stale state",
          () -> audited(cluster.node(lagging), "app/evil"));
      Deadline.await(
          () -> "the follower has lost the leader",
          () -> follower.status().leader().orElse("").isEmpty());
      assertThat(follower.status().revision().orElseThrow())
          .isLessThan(operator.cluster().status().revision().orElseThrow());
      cluster.network().release();

      assertThat(read.join().body()).endsWith("new");
      assertThat(freshRead.join().body()).endsWith("new");
      assertThat(freshWrite.join().statusCode()).isEqualTo(204);
      assertThat(revokedRead.join().statusCode()).isEqualTo(401);
      // If the link stalled with the proposal in flight, the follower cannot know the outcome.
      assertThat(revokedWrite.join().body()).containsAnyOf("TOKEN_UNKNOWN", "OUTCOME_UNKNOWN");
      assertThat(operator.get("secret/app/evil")).isEmpty();
    }
  }

  private static CompletableFuture<HttpResponse<String>> async(
      Supplier<HttpResponse<String>> request) {
    return CompletableFuture.supplyAsync(request, task -> new Thread(task, "client").start());
  }

  private static boolean audited(TestNode node, String name) {
    try {
      return Files.readString(requireNonNull(node.auditLog)).contains(name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
