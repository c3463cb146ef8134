// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that a recovery counts must never form a quorum in the old cluster again. */
@Tag("faults")
final class FencedRecoveryTest {
  @TempDir Path directory;

  @Test
  void a_running_member_leaves_the_old_cluster_and_one_that_was_down_keeps_its_data()
      throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, Kind.AUDITED, "rocksdb", "mvstore", "rocksdb")) {
      cluster.awaitMembers(0, 1, 2);
      cluster.stop(2);
      cluster.client(0).put("secret/a", "acknowledged");
      Deadline.await(
          () -> "n1 and n2 have the same log",
          () -> cluster.member(0).status().last().equals(cluster.member(1).status().last()));
      cluster.stop(0);
      TestDirectories.copy(cluster.node(0).data, directory.resolve("moved"));
      cluster.node(0).data = directory.resolve("moved");
      cluster.start(0);

      // n2 may have appended an entry since, and then only it can recover the cluster.
      assertThat(recovers(cluster, 0) || recovers(cluster, 1)).isTrue();
      cluster.awaitMembers(0, 1);

      cluster.start(2);
      cluster.member(2).awaitNotReady("runs the successor");
      assertThat(cluster.member(1).members()).hasSize(2);

      cluster.stop(2);
      cluster.node(2).data = directory.resolve("empty");
      cluster.start(2);

      cluster.awaitMembers(0, 1, 2);
      for (int i = 0; i < cluster.size(); i++) {
        assertThat(cluster.member(i).get("/v1/values/a").body()).isEqualTo("acknowledged");
      }
    }
  }

  private static boolean recovers(TestCluster cluster, int node) {
    return cluster.member(node).send("POST", "/v1/cluster?from=data", "").statusCode() == 200;
  }
}
