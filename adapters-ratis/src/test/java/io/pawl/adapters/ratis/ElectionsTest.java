// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.entries;
import static io.pawl.adapters.ratis.RaftRequests.jointConfiguration;
import static io.pawl.adapters.ratis.RaftRequests.voteRequest;
import static io.pawl.ports.testkit.Deadline.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.MemberRole;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A member takes part in elections even if its configuration is missing or out of date.
@Execution(ExecutionMode.CONCURRENT)
final class ElectionsTest {
  private static final TermIndex LAST = TermIndex.valueOf(OLD_TERM, 2);

  @TempDir Path directory;

  /// The first member is reelected alone, and then needs the vote of one that is still joining.
  @Test
  void an_outage_during_the_first_join_does_not_leave_the_cluster_without_a_leader() {
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      cluster.start("n1");
      cluster.start("n2");
      cluster.append(1);
      FakeCipher cipher = cluster.cipher("n1");
      RatisLog first = cluster.log("n1");
      cipher.beforeConfiguration =
          () -> {
            // A leader that is not ready yet is starting a term, as it does after a long pause.
            if (first.leader().isPresent()) {
              cipher.beforeConfiguration = () -> {};
              cluster.stop("n2");
            }
          };
      await(() -> {
        first.join(new Applicant(cluster.member("n2"), ClusterVersion.INITIAL, false));
        return first.members().size() == 2;
      });
      await(() -> hasFinalConfiguration(first) && first.status().role() != MemberRole.LEADER);

      cluster.start("n2");

      cluster.append(2);
      cluster.awaitSameState();
      assertThat(cluster.log("n2").members()).hasSize(2);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static boolean hasFinalConfiguration(RatisLog log) {
    return log.members().size() == 2 && log.division().getRaftConf().getPreviousPeers().isEmpty();
  }

  @Test
  void an_unknown_candidate_gets_a_vote_only_if_its_log_is_up_to_date() throws Exception {
    storeEntries();
    try (TestFollower voter = joining();
        LeaderConnection candidate = voter.connect()) {
      TermIndex earlier = TermIndex.valueOf(OLD_TERM, LAST.getIndex() - 1);

      assertThat(candidate.isGranted(voteRequest("n4", NEW_TERM, earlier))).isFalse();
      assertThat(candidate.isGranted(voteRequest("n4", NEW_TERM, LAST))).isTrue();
    }
  }

  @Test
  void a_vote_for_an_unknown_candidate_is_the_only_one_in_its_term_even_after_a_restart()
      throws Exception {
    try (TestFollower voter = joining();
        LeaderConnection candidates = voter.connect()) {
      assertThat(candidates.isGranted(voteRequest("n4", NEW_TERM, LAST))).isTrue();
    }
    try (TestFollower voter = joining();
        LeaderConnection candidates = voter.connect()) {
      assertThat(candidates.isGranted(voteRequest("n5", NEW_TERM, LAST))).isFalse();
      assertThat(candidates.isGranted(voteRequest("n4", OLD_TERM, LAST))).isFalse();
      assertThat(candidates.isGranted(voteRequest("n4", NEW_TERM, LAST))).isTrue();
      assertThat(candidates.isGranted(voteRequest("n5", NEW_TERM + 1, LAST))).isTrue();
    }
  }

  @Test
  void a_pre_vote_for_an_unknown_candidate_changes_nothing() throws Exception {
    try (TestFollower voter = joining();
        LeaderConnection candidate = voter.connect()) {
      assertThat(
              candidate.isGranted(
                  voteRequest("n4", NEW_TERM, LAST).toBuilder().setPreVote(true).build()))
          .isTrue();

      assertThat(voter.division().getInfo().getCurrentTerm()).isZero();
    }
  }

  /// It may be a removed member that has not learned of its removal.
  @Test
  void an_unknown_candidate_cannot_depose_a_leader() throws Exception {
    try (TestFollower voter =
            new TestFollower(directory, new SlowDisk(), (properties, parameters) -> {});
        LeaderConnection others = voter.connect()) {
      others.send(entries(OLD_TERM, 0, LAST.getIndex()));
      others.acknowledgement();

      assertThat(others.isGranted(voteRequest("n4", NEW_TERM, LAST))).isFalse();
      assertThat(voter.division().getInfo().getCurrentTerm()).isEqualTo(OLD_TERM);
    }
  }

  /// On an overloaded machine, Ratis postpones the election timeout for as long as that lasts.
  @Test
  void a_joining_node_votes_for_its_former_leader_without_waiting_for_a_timeout() throws Exception {
    try (TestFollower voter = joining();
        LeaderConnection leader = voter.connect()) {
      leader.send(entries(OLD_TERM, 0, LAST.getIndex()));
      leader.acknowledgement();

      assertThat(leader.isGranted(voteRequest("n4", NEW_TERM, LAST))).isFalse();
      assertThat(leader.isGranted(voteRequest("n1-00000001", NEW_TERM, LAST))).isTrue();
    }
  }

  @Test
  void a_joining_node_that_loses_the_leader_stays_up_and_votes() throws Exception {
    try (TestFollower voter = impatient();
        LeaderConnection others = voter.connect()) {
      others.send(entries(OLD_TERM, 0, LAST.getIndex()));
      others.acknowledgement();
      await(voter.division().getInfo()::isCandidate);

      assertThat(others.isGranted(voteRequest("n1-00000001", NEW_TERM, LAST))).isTrue();
      assertThat(voter.division().getInfo().isAlive()).isTrue();
    }
  }

  /// Its log may be the longest, in which case no other member can get its vote.
  @Test
  void a_node_that_is_being_added_stands_for_election_also_after_a_restart() throws Exception {
    try (TestFollower node = impatient();
        LeaderConnection leader = node.connect()) {
      leader.send(jointConfiguration());
      leader.acknowledgement();
      // Only a real election makes a member forget its leader.
      await(() -> node.division().getInfo().getLeaderId() == null);
    }
    try (TestFollower node = impatient()) {
      await(node.division().getInfo()::isCandidate);
    }
  }

  @Test
  void a_follower_that_rejected_a_snapshot_chunk_still_stands_for_election() throws Exception {
    try (TestFollower follower =
            new TestFollower(
                directory,
                new SlowDisk(),
                (properties, parameters) -> TestFollower.enableElections(properties));
        LeaderConnection leader = follower.connect()) {
      leader.sendChunk(RaftRequests.unexpectedChunk());
      assertThat(leader.failure()).hasMessageContaining("already failed");

      await(follower.division().getInfo()::isCandidate);
    }
  }

  /// The leader sent the entry before syncing it, and lost it in a crash.
  @Test
  void a_member_that_is_being_removed_votes_for_a_candidate_that_lacks_only_the_removal()
      throws Exception {
    storeEntries();
    try (TestFollower voter = joining();
        LeaderConnection leader = voter.connect()) {
      leader.send(RaftRequests.removal(LAST.getIndex() + 1));
      leader.acknowledgement();
    }
    try (TestFollower voter = joining();
        LeaderConnection candidate = voter.connect()) {
      TermIndex earlier = TermIndex.valueOf(OLD_TERM, LAST.getIndex() - 1);

      assertThat(candidate.isGranted(voteRequest("n1-00000001", NEW_TERM, earlier))).isFalse();
      assertThat(candidate.isGranted(voteRequest("n1-00000001", NEW_TERM, LAST))).isTrue();
    }
  }

  private void storeEntries() throws Exception {
    try (TestFollower node = joining();
        LeaderConnection leader = node.connect()) {
      leader.send(entries(OLD_TERM, 0, LAST.getIndex()));
      leader.acknowledgement();
    }
  }

  private TestFollower joining() throws IOException {
    return TestFollower.joining(directory, (properties, parameters) -> {});
  }

  private TestFollower impatient() throws IOException {
    return TestFollower.joining(
        directory, (properties, parameters) -> TestFollower.enableElections(properties));
  }
}
