// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process of {@code pawl serve} that finds no data never removes the member with its name. */
@Tag("faults")
final class MissingVolumeTest {
  @TempDir Path directory;
  private TestCluster cluster;
  private TestNode node;
  private List<String> originalMembers;

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, Kind.PROCESSES, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    node = cluster.node(2);
    node.awaitAccepted();
    node.database = node.clusterId().database();
    originalMembers = memberIds();
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void an_empty_node_waits_until_its_volume_returns_or_an_operator_removes_its_member()
      throws IOException {
    rollOutAWrongPathAndRollItBack();
    replaceALostDisk();
  }

  private void rollOutAWrongPathAndRollItBack() {
    write("before");
    Path volume = node.data;
    node.stop();
    node.data = directory.resolve("ephemeral");
    startAndAssertThatItWaits();
    write("during");

    node.stop();
    node.data = volume;
    node.launch();

    assertThatItServesAllWrites();
    assertThat(memberIds()).isEqualTo(originalMembers);
  }

  private void replaceALostDisk() throws IOException {
    String lostMember = node.http().status().id();
    node.kill();
    TestDirectories.delete(node.data);
    startAndAssertThatItWaits();

    // The waiting node may well come first in the operator's PAWL_ADDR.
    String addresses = node.http().url() + "," + cluster.member(0).url();
    Output removal =
        Output.of("members", "remove", node.name, "--addr", addresses, Output.UNTIL_DEADLINE);

    assertThat(removal.code()).as(removal.err()).isZero();
    assertThatItServesAllWrites();
    cluster.awaitMembers(0, 1, 2);
    assertThat(memberIds()).doesNotContain(lostMember);
  }

  /** A rollout stops at a node that is not ready. The node's liveness probe must still pass. */
  private void startAndAssertThatItWaits() {
    node.launch();
    Deadline.await(
        () -> "the node says that its name is taken",
        () -> {
          assertThat(memberIds()).isEqualTo(originalMembers);
          return node.http().notReadyReason().contains("MEMBER_DATA_MISSING");
        });
    assertThat(node.http().notReadyReason()).contains("volume", "pawl members remove");
    assertThat(node.http().get("/healthz").statusCode()).isEqualTo(200);
    assertThat(node.data.resolve("pawl.internal/node")).doesNotExist();
  }

  private void write(String name) {
    try (PawlClient pawl = cluster.client(0)) {
      pawl.put("secret/" + name, SECRET);
    }
  }

  private void assertThatItServesAllWrites() {
    node.awaitReady();
    for (String name : List.of("before", "during")) {
      assertThat(node.http().sendUntilServed("GET", "/v1/values/" + name, "").body())
          .isEqualTo(SECRET);
    }
  }

  private List<String> memberIds() {
    return cluster.member(0).members().stream().map(MemberApi.MemberReport::id).sorted().toList();
  }
}
