// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.log.Result;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disks that are fast enough for a proposal are fast enough for an election. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SlowElectionTest {
  /** A vote takes two syncs, which outlast the longest election timeout. */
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

  /** The successor skips the pre-vote, and could start terms faster than the voter stores them. */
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

  @Test
  void a_leader_without_a_session_stays_while_registrations_are_slow() {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 2);
        SlowSyncs syncs = new SlowSyncs(SYNC.multipliedBy(2))) {
      String name = cluster.awaitLeader();
      RatisLog leader = cluster.log(name);
      cluster.cipher(name).canSeal = false;
      syncs.add(cluster.member(cluster.awaitFollowers().get(0)));
      for (int number = 1; number <= 5; number++) {
        assertThat(leader.propose(TestCluster.proposal(0)).join())
            .isInstanceOf(Result.Refused.class);
        Deadline.join(leader.propose(RatisLogTest.registration(number)));
      }

      assertThat(leader.readBarrier().join()).isTrue();
    }
  }
}
