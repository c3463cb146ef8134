// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.LogError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A removed member exits once enough of its peers confirm the removal, and not before. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class RemovedMemberTest {
  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    // A node that has not recorded its acceptance yet would join again after a removal.
    cluster.node(1).awaitAccepted();
    cluster.node(2).awaitAccepted();
  }

  /** Also asserts that no node has halted unexpectedly. */
  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  /** To the third member, the last one looks like a member that has been split off. */
  @Test
  void a_member_that_was_down_while_the_cluster_shrank_to_one_doubts_its_removal() {
    cluster.stop(2);
    try (PawlClient pawl = cluster.client(0)) {
      pawl.cluster().removeMember("n3");
      pawl.cluster().removeMember("n2");
    }
    assertThat(cluster.node(1).awaitHalt().sentinel()).isEqualTo(LogError.MEMBER_REMOVED);

    cluster.start(2);

    cluster.member(2).awaitNotReady("REMOVAL_UNCONFIRMED");
  }

  @Test
  void a_member_that_was_removed_while_it_was_down_exits_once_its_peers_confirm_that() {
    cluster.stop(2);
    try (PawlClient pawl = cluster.client(0)) {
      pawl.cluster().removeMember("n3");
    }

    cluster.start(2);

    assertThat(cluster.node(2).awaitHalt().sentinel()).isEqualTo(LogError.MEMBER_REMOVED);
  }

  @Test
  void a_member_that_was_down_while_every_machine_was_replaced_doubts_its_removal()
      throws IOException {
    for (int old : new int[] {2, 1, 0}) {
      cluster.stop(old);
      cluster.removeMember(old);
      int replacement = cluster.add("mvstore", cluster.node(old).name);
      cluster.start(replacement);
      cluster.node(replacement).awaitReady();
    }

    cluster.start(2);

    cluster.member(2).awaitNotReady("REMOVAL_UNCONFIRMED");
  }

  @Test
  void a_cluster_shrinks_to_one_member_restarts_and_grows_again() throws IOException {
    cluster.stop(2);
    try (PawlClient pawl = cluster.client(0)) {
      pawl.put("secret/committed", SECRET);
      pawl.cluster().removeMember("n3");
      pawl.cluster().removeMember("n2");
    }
    assertThat(cluster.node(1).awaitHalt().sentinel()).isEqualTo(LogError.MEMBER_REMOVED);
    cluster.stop(0);
    cluster.start(0);
    cluster.node(0).awaitReady();
    int added = cluster.add("mvstore");

    cluster.start(added);

    cluster.node(added).awaitAccepted();
    cluster.node(added).awaitReady();
    assertThat(cluster.member(added).get("/v1/values/committed").body()).isEqualTo(SECRET);
    assertThat(cluster.member(added).status().toStatus().log().term())
        .matches(term -> term % 100 != 1);
  }
}
