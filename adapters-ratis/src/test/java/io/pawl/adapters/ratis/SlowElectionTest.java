// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.patches.election.RaftState;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Disks that are fast enough for a proposal are fast enough for an election.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class SlowElectionTest {
  /// A vote takes two syncs, which outlast the longest election timeout.
  private static final Duration SYNC = Duration.ofMillis(700);

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"5, 700", "3, 2500"})
  void slow_members_elect_a_leader_and_keep_it(int size, long syncMillis) {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, size);
        SlowSyncs syncs = new SlowSyncs(Duration.ofMillis(syncMillis))) {
      cluster.awaitFollowers().stream().map(cluster::member).forEach(syncs::add);
      cluster.stop(cluster.awaitLeader());

      RatisLog leader = cluster.log(cluster.awaitLeader());
      long term = leader.status().term();
      cluster.append(1);
      cluster.append(2);

      assertThat(leader.status().term()).isEqualTo(term);
      assertThat(leader.division().properties().maxRpcTimeoutMs()).isEqualTo(1200);
    }
  }

  @Test
  void a_fast_member_with_the_only_complete_log_gets_the_vote_of_a_slow_one() {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 3);
        SlowSyncs syncs = new SlowSyncs(SYNC)) {
      String slow = cluster.awaitFollowers().get(0);
      cluster.stop(slow);
      cluster.append(1);
      cluster.stop(cluster.awaitLeader());
      syncs.add(cluster.member(slow));
      cluster.start(slow);

      cluster.append(2);
      cluster.awaitSameState();
    }
  }

  /// The successor skips the pre-vote, and could start terms faster than the voter stores them.
  @Test
  void a_transfer_that_needs_the_vote_of_a_slow_member_ends_with_a_leader() {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 2);
        SlowSyncs syncs = new SlowSyncs(SYNC)) {
      String slow = cluster.awaitLeader();
      String successor = cluster.awaitFollowers().get(0);
      long term = cluster.log(successor).status().term();
      syncs.add(cluster.member(slow));
      while (cluster.log(successor).status().term() == term) {
        Deadline.join(cluster.log(slow).transferLeadership(Set.of(cluster.member(successor).id())));
      }

      cluster.append(1);
      cluster.awaitSameState();
    }
  }

  /// Its removal may need its vote, and it stays an idle candidate for as long as it runs.
  @Test
  void a_member_that_once_won_a_slow_election_grants_pre_votes_when_it_is_removed() {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 2)) {
      String remaining = cluster.awaitLeader();
      String removed = cluster.awaitFollowers().get(0);
      RaftMember member = cluster.member(removed);
      try (SlowSyncs syncs = new SlowSyncs(SYNC.dividedBy(4))) {
        syncs.add(member);
        while (!cluster.awaitLeader().equals(removed)) {
          Deadline.join(cluster.log(remaining).transferLeadership(Set.of(member.id())));
        }
      }
      Deadline.await(() -> {
        cluster.log(remaining).remove(member.id());
        return cluster.log(remaining).leader().isPresent()
            && cluster.log(remaining).members().size() == 1;
      });
      Deadline.await(cluster.log(removed).division().getInfo()::isCandidate);

      assertThat(grantsPreVote(member, cluster.member(remaining))).isTrue();
    }
  }

  @Test
  void a_slow_candidate_that_was_overtaken_does_not_delay_the_next_election() throws IOException {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 2)) {
      String leader = cluster.awaitLeader();
      String name = cluster.awaitFollowers().get(0);
      RaftServer.Division division = cluster.log(name).division();
      RaftState state = new RaftState(division);
      cluster.stop(leader);
      synchronized (division) {
        try (SlowSyncs syncs = new SlowSyncs(SYNC)) {
          syncs.add(cluster.member(name));
          state.follow(division.getInfo().getCurrentTerm());
          RatisMethod.CHANGE_TO_CANDIDATE.call(division, true);
          state.follow(division.getInfo().getCurrentTerm());
        }
      }

      int port = HostAndPort.fromString(cluster.member(leader).address()).getPort();
      try (ServerSocket silent = new ServerSocket(port, 8, InetAddress.getLoopbackAddress())) {
        silent.setSoTimeout(Deadline.TIMEOUT_MILLIS);
        try (Socket candidate = silent.accept()) {
          assertThat(candidate.getInputStream().read()).isNotNegative();
          Deadline.await(division.getInfo()::isCandidate);

          assertThat(grantsPreVote(cluster.member(name), cluster.member(leader))).isTrue();
        }
      }
    }
  }

  private static boolean grantsPreVote(RaftMember voter, RaftMember candidate) {
    TermIndex latest = TermIndex.valueOf(1000, 1000);
    var request = RaftRequests.voteRequest(candidate.id(), latest.getTerm(), latest).toBuilder();
    request.getServerRequestBuilder().setReplyId(ByteString.copyFromUtf8(voter.id()));
    try (LeaderConnection connection = new LeaderConnection(voter.address())) {
      return connection.isGranted(request.setPreVote(true).build());
    }
  }
}
