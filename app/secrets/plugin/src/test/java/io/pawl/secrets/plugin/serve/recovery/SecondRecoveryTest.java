// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that missed its cluster's recovery must not start a second cluster. */
@Tag("faults")
final class SecondRecoveryTest {
  private static final String ADVICE = "Start this node with an empty data directory";

  @TempDir Path directory;

  @Test
  void a_copy_with_a_newer_log_cannot_recover_the_cluster_again() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, Kind.IN_PROCESS, "rocksdb", "rocksdb", "rocksdb")) {
      cluster.awaitMembers(0, 1, 2);
      // Whether the extra entry was committed makes no difference to the node that holds it, and
      // copying the others before a write is more reliable than interrupting one.
      copy(cluster, 1);
      copy(cluster, 2);
      assertThat(cluster.member(0).send("PUT", "/v1/values/extra", "x").statusCode())
          .isLessThan(300);
      assertThat(cluster.member(0).send("GET", "/v1/values/extra", "").body()).isEqualTo("x");
      copy(cluster, 0);
      cluster.stopAll();
      cluster.start(1);
      cluster.start(2);
      assertThat(List.of(1, 2))
          .as("the newer of the two copies recovers")
          .anyMatch(i -> recover(cluster, i, "--yes").code() == 0);
      cluster.awaitMembers(1, 2);
      assertThat(recover(cluster, 1, "--timeout=10s").out())
          .isEqualTo("The cluster has a leader. There is nothing to recover.\n");

      cluster.start(0);

      for (String option : List.of("--timeout=10s", "--yes", "--force")) {
        assertThat(recover(cluster, 0, option).err()).contains("ALREADY_RECOVERED", ADVICE);
      }
      Deadline.await(
          () -> "n1 says why it is suspended",
          () -> cluster.member(0).notReadyReason().contains(ADVICE));
    }
  }

  private void copy(TestCluster cluster, int node) throws IOException {
    Path copy = directory.resolve("copy" + node);
    TestDirectories.copy(cluster.node(node).data, copy);
    cluster.node(node).data = copy;
  }

  private static Output recover(TestCluster cluster, int node, String option) {
    return Output.of("recover", option, "--addr", cluster.member(node).url());
  }
}
