// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.heartbeat;
import static io.pawl.adapters.ratis.RaftRequests.unexpectedChunk;
import static io.pawl.adapters.ratis.RaftRequests.voteRequest;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Like [StockRatisTest], for the defects that prevent or corrupt an election.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class StockElectionsTest {
  @TempDir Path directory;

  private final StockRpc rpc = new StockRpc();

  @Test
  @Justifies("StaleConfigurationPatch.start")
  void a_joining_node_refuses_to_vote() throws Exception {
    try (TestFollower voter = TestFollower.joining(directory, rpc::install);
        LeaderConnection candidate = voter.connect()) {
      assertThatThrownBy(() -> candidate.isGranted(voteRequest(NEW_TERM)))
          .hasMessageContaining("current state is STARTING");
    }
  }

  @Test
  @Justifies("StaleConfigurationPatch.vote")
  void a_candidate_that_the_voter_has_not_heard_of_is_rejected() throws Exception {
    try (TestFollower voter = new TestFollower(directory, new SlowDisk(), rpc::install);
        LeaderConnection candidate = voter.connect()) {
      TermIndex longerLog = TermIndex.valueOf(OLD_TERM, 9);

      assertThat(candidate.isGranted(voteRequest("n4", NEW_TERM, longerLog))).isFalse();
    }
  }

  @Test
  @Justifies("StaleConfigurationPatch.followConfiguration")
  void a_joining_node_shuts_down_when_it_loses_the_leader() throws Exception {
    try (TestFollower node =
            TestFollower.joining(
                directory,
                (properties, parameters) -> {
                  rpc.install(properties, parameters);
                  TestFollower.enableElections(properties);
                });
        LeaderConnection leader = node.connect()) {
      leader.send(heartbeat(OLD_TERM));

      await(() -> !node.division().getInfo().isAlive());
    }
  }

  @Test
  @Justifies("EarlyConfigurationPatch")
  void a_deposed_leader_replaces_the_configuration_with_a_snapshot_chunk() throws Exception {
    try (TestFollower follower = TestFollower.joining(directory, rpc::install);
        LeaderConnection leaders = follower.connect()) {
      leaders.send(RaftRequests.entries(NEW_TERM, 0, 0));
      leaders.acknowledgement();

      assertThat(leaders.install(RaftRequests.chunkWithConfiguration(false)).getResult())
          .isEqualTo(InstallSnapshotResult.NOT_LEADER);
      assertThat(follower.division().getRaftConf().getCurrentPeers()).hasSize(3);
    }
  }

  @Test
  @Justifies("ForgottenConfigurationPatch")
  void a_follower_forgets_a_configuration_that_overwrites_entries() throws Exception {
    LinkedHistory common = LinkedHistory.EMPTY.elect(OLD_TERM, "a", "b");
    LinkedHistory winner = common.elect(NEW_TERM, "a", "b", "c");
    try (TestFollower follower = TestFollower.joining(directory, rpc::install);
        LeaderConnection leaders = follower.connect()) {
      for (LinkedHistory history : List.of(common.write(1), winner)) {
        leaders.send(RaftRequests.append(history.term(), Optional.empty(), history.entries(), -1));
        leaders.acknowledgement();
      }

      assertThat(follower.log().get(1)).isEqualTo(winner.entries().get(1));
      assertThat(follower.division().getRaftConf().getCurrentPeers()).hasSize(2);
    }
  }

  /// Ratis writes terms, votes and configurations like this. A full disk fails the same call.
  @Test
  @Justifies("LostVotePatch and ConfigurationFile.sync")
  void a_failed_write_replaces_the_file_with_an_empty_one() throws Exception {
    Path file = Files.writeString(directory.resolve("raft-meta"), "term=1");

    assertThatThrownBy(
            () -> {
              try (OutputStream out = new AtomicFileOutputStream(file.toFile())) {
                out.write(new byte[0], 0, 1);
              }
            })
        .isInstanceOf(IndexOutOfBoundsException.class);

    assertThat(file).isEmptyFile();
  }

  /// A follower does not time out while it has an outstanding request.
  @Test
  @Justifies("SuspendedTimerPatch")
  void a_rejected_snapshot_chunk_stays_outstanding() throws Exception {
    try (TestFollower follower = new TestFollower(directory, new SlowDisk(), rpc::install);
        LeaderConnection leader = follower.connect()) {
      leader.sendChunk(unexpectedChunk());
      assertThat(leader.failure()).hasMessageContaining("already failed");

      assertThat(
              follower.division().getInfo().getRoleInfoProto().getFollowerInfo().getOutstandingOp())
          .isOne();
    }
  }
}
