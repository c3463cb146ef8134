// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static io.pawl.app.serve.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.PawlClient;
import io.pawl.app.serve.TestCluster.Kind;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member exits after a real removal, but not because one peer has a forged configuration. */
@Tag("faults")
final class ForgedConfigurationTest {
  private static final long FORGED_TERM = 1000;

  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    // A node that has not recorded its acceptance yet would join again after a removal.
    TestHttpClient.await(
        () -> "n2 and n3 know that they are members",
        () -> isAccepted(cluster.node(1)) && isAccepted(cluster.node(2)));
  }

  private static boolean isAccepted(TestNode node) {
    try {
      String identity = Files.readString(node.data.resolve("pawl.internal/node"));
      return identity.replace(" ", "").contains("\"accepted\":true");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Also asserts that no node has halted unexpectedly. */
  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void a_majority_outlasts_a_member_that_claims_to_be_the_only_one() throws IOException {
    cluster.stop(2);
    forgeSoleMembership(cluster.node(2));

    cluster.start(2);

    TestHttpClient.await(
        () -> "the majority elects a leader in a later term",
        () -> hasLeaderAfterForgedTerm(0) && hasLeaderAfterForgedTerm(1));
    try (PawlClient pawl = cluster.client(0)) {
      pawl.put("after", SECRET).orThrow();
    }
    TestHttpClient.await(
        () -> "the other healthy member has the write",
        () -> cluster.member(1).get("/v1/values/after").body().equals(SECRET));
  }

  @Test
  void removed_members_exit_down_to_the_last_one() {
    cluster.stop(2);
    try (PawlClient pawl = cluster.client(0)) {
      pawl.cluster().removeMember("n3");
      pawl.cluster().removeMember("n2");
    }
    assertThat(cluster.node(1).awaitHalt().sentinel()).isEqualTo(Sentinel.MEMBER_REMOVED);

    cluster.start(2);

    assertThat(cluster.node(2).awaitHalt().sentinel()).isEqualTo(Sentinel.MEMBER_REMOVED);
  }

  @Test
  void a_member_that_was_down_while_every_machine_was_replaced_exits() throws IOException {
    for (int old : new int[] {2, 1, 0}) {
      cluster.stop(old);
      int replacement = cluster.add("mvstore", cluster.node(old).name);
      cluster.start(replacement);
      cluster.node(replacement).awaitReady();
    }

    cluster.start(2);

    assertThat(cluster.node(2).awaitHalt().sentinel()).isEqualTo(Sentinel.MEMBER_REMOVED);
  }

  private boolean hasLeaderAfterForgedTerm(int member) {
    var status = cluster.member(member).status().toStatus();
    return status.log().term() > FORGED_TERM && status.leader().isPresent();
  }

  /** Appends a configuration with only this node, which needs no key. */
  private static void forgeSoleMembership(TestNode node) throws IOException {
    List<LogEntryProto> entries = new ArrayList<>(LogFiles.read(node.data));
    RaftPeerProto self =
        entries.stream()
            .flatMap(entry -> entry.getConfigurationEntry().getPeersList().stream())
            .filter(peer -> peer.getId().toStringUtf8().startsWith(node.name))
            .findFirst()
            .orElseThrow();
    int index = entries.size();
    entries.add(
        LogEntryProto.newBuilder()
            .setTerm(FORGED_TERM)
            .setIndex(index)
            .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(self))
            .build());
    LogFiles.write(node.data, entries.stream().map(LogEntryProto::toByteArray).toList(), index);
    Files.writeString(
        LogFiles.segments(node.data).get(0).resolveSibling("raft-meta"),
        "term=%s\nvotedFor=\n".formatted(FORGED_TERM));
  }
}
