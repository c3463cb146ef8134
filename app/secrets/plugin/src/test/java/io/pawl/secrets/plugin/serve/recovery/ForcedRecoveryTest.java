// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may force a recovery, and when. */
final class ForcedRecoveryTest {
  private static final String RECOVER = "/v1/cluster?from=data&force=true";

  @TempDir Path directory;

  @Test
  void recovery_is_refused_during_an_election_and_to_a_denied_operator() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.AUDITED, "rocksdb", "rocksdb", "rocksdb")) {
      int leader = cluster.leader();
      int survivor = (leader + 1) % 3;
      TestNode node = cluster.node(survivor);
      TlsFiles certificate =
          cluster.clientCa().issue("oscar").withAuthorities(cluster.memberCa().file());
      TestHttpClient oscar = new TestHttpClient(node.port(), Credentials.of(certificate).context());
      assertThat(node.http().send("DELETE", "/v1/access/oscar", "").statusCode()).isEqualTo(200);
      // These routes are authorized against local state. A read waits until that has the denial.
      assertThat(node.http().get("/v1/revision").statusCode()).isEqualTo(200);
      assertThat(oscar.send("PUT", "/v1/cluster/backup?from=0", "x").statusCode()).isEqualTo(403);

      // From the loss of the leader until the next one is known, including the election.
      String oldLeader = cluster.node(leader).name;
      cluster.stop(leader);
      Deadline.await(
          () -> "another member leads",
          () -> {
            assertThat(node.http().send("POST", RECOVER, "").body()).contains("RECOVERY_REFUSED");
            return !List.of("", oldLeader).contains(node.http().status().leader().orElse(""));
          });

      cluster.stop((leader + 2) % 3);
      Deadline.await(
          () -> "there is no leader", () -> node.http().status().leader().orElse("").isEmpty());
      assertThat(oscar.send("POST", RECOVER, "").statusCode()).isEqualTo(403);

      // A crash loses the store's last commits, so only the log still holds the denial.
      TestDirectories.copy(node.memberDirectory(), directory.resolve("crashed"));
      node.stop();
      TestDirectories.copy(directory.resolve("crashed"), node.memberDirectory());
      cluster.start(survivor);
      assertThat(node.http().status().revision()).contains(0L);
      assertThat(oscar.send("POST", RECOVER, "").statusCode()).isEqualTo(403);
      assertThat(node.http().status().revision())
          .as("nothing uncommitted was applied")
          .contains(0L);

      // A copied directory serves no state at all.
      node.stop();
      TestDirectories.copy(node.data, directory.resolve("copy"));
      node.data = directory.resolve("copy");
      cluster.start(survivor);
      assertThat(node.http().get("/v1/status").body()).contains("MEMBER_SUSPENDED");
      TestHttpClient tokenHolder =
          new TestHttpClient(node.port(), Credentials.trusting(cluster.memberCa().file()));
      String[] token = {"Authorization", "Bearer unverifiable"};
      assertThat(node.http().send("GET", "/v1/members", "", token).statusCode()).isEqualTo(200);
      assertThat(tokenHolder.send("GET", "/v1/members", "", token).statusCode())
          .as("a caller that depends on its token fails over")
          .isEqualTo(503);
      assertThat(oscar.send("POST", RECOVER, "").statusCode()).isEqualTo(403);
      assertThat(node.http().send("POST", RECOVER, "").statusCode()).isEqualTo(200);
    }
  }
}
