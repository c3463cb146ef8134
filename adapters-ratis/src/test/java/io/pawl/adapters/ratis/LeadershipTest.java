// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.FakeFollower.Loss;
import io.pawl.adapters.ratis.patches.replication.LateCommitPatch;
import io.pawl.domain.commit.Commit;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a real leader whose followers reply late or not at all. By then, a newer leader may have
/// committed entries that this one lacks.
@Execution(ExecutionMode.CONCURRENT)
final class LeadershipTest {
  private static final Duration SHORT_ELECTION_TIMEOUT = Duration.ofMillis(600);

  /// Long enough that the deadline expires before a periodic heartbeat is sent.
  private static final Duration LONG_ELECTION_TIMEOUT = Deadline.TIMEOUT.multipliedBy(5);

  @TempDir Path directory;

  @Test
  void a_partitioned_former_leader_cannot_confirm_a_read() throws IOException {
    try (TestLeader leader = leader(2, SHORT_ELECTION_TIMEOUT)) {
      leader.follower(0).delayReplies();
      leader.follower(1).followAnother(0);

      assertThat(Deadline.join(leader.confirm())).isFalse();
    }
  }

  /// This happens when a node retries a failed join.
  @Test
  void entries_rejected_as_already_committed_count_as_replicated() throws IOException {
    try (TestLeader leader = new TestLeader(directory, 2, SHORT_ELECTION_TIMEOUT)) {
      leader.follower(1).rejectAsCommitted();
      leader.start();

      await(() -> leader.matchIndex(1) >= 0);
    }
  }

  /// Ratis echoes the leader's commit index, even if the follower has not synced that far.
  @Test
  void the_commit_index_in_a_successful_reply_acknowledges_nothing() throws IOException {
    try (TestLeader leader = leader(2, SHORT_ELECTION_TIMEOUT)) {
      FakeFollower slow = leader.follower(1);
      slow.stopSyncing();
      long index = Deadline.join(leader.append());
      await(() -> slow.received().contains(index));
      slow.awaitHeartbeats(2);

      assertThat(leader.matchIndex(1)).isLessThan(index);
    }
  }

  @Test
  void replies_from_a_minority_do_not_confirm_a_read() throws IOException {
    try (TestLeader leader = leader(4, SHORT_ELECTION_TIMEOUT)) {
      leader.follower(0).delayReplies();
      leader.follower(2).delayReplies();
      leader.follower(3).delayReplies();

      assertThat(Deadline.join(leader.confirm())).isFalse();
    }
  }

  /// The late follower acknowledges two entries sent before the read arrived. The test cannot count
  /// heartbeats instead, because any number of them may be in flight.
  @Test
  void only_requests_sent_after_a_read_confirm_it() throws IOException {
    try (TestLeader leader = leader(2, LONG_ELECTION_TIMEOUT)) {
      FakeFollower late = leader.follower(0);
      late.delayReplies();
      for (int i = 0; i < 2; i++) {
        long index = leader.append().join();
        await(() -> late.received().contains(index));
      }
      int sentBeforeRead = late.delayed();
      leader.follower(1).followAnother(0);
      CompletableFuture<Boolean> read = leader.confirm();

      for (int i = 0; i < sentBeforeRead; i++) {
        late.sendDelayed();
      }

      // Replies are handled in order, so the leader has finished with the first one by now.
      await(() -> leader.matchIndex(0) == 2);
      assertThat(read).isNotDone();

      late.resume();

      assertThat(Deadline.join(read)).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false", "4, false"})
  void a_follower_read_skips_heartbeats_only_if_follower_and_leader_form_a_quorum(
      int followers, boolean isConfirmed) throws IOException {
    try (TestLeader leader =
        leader(followers, isConfirmed ? LONG_ELECTION_TIMEOUT : SHORT_ELECTION_TIMEOUT)) {
      for (int i = 0; i < followers; i++) {
        leader.follower(i).delayReplies();
      }

      assertThat(Deadline.join(leader.confirmFor(0))).isEqualTo(isConfirmed);
    }
  }

  /// The test would time out before the next periodic heartbeat.
  @Test
  void followers_learn_of_a_commit_without_a_periodic_heartbeat() throws IOException {
    try (TestLeader leader = leader(2, LONG_ELECTION_TIMEOUT)) {
      long index = leader.append().join();

      await(() -> leader.follower(0).committed() == index);
      await(() -> leader.follower(1).committed() == index);
    }
  }

  /// The test would time out before either the delay or the next periodic heartbeat.
  @Test
  void followers_learn_at_once_of_a_commit_that_ends_a_turn_but_not_of_others() throws IOException {
    try (TestLeader leader =
        new TestLeader(
            directory,
            2,
            LONG_ELECTION_TIMEOUT,
            (properties, parameters) ->
                properties.setLong(
                    LateCommitPatch.DELAY_MILLIS_KEY, LONG_ELECTION_TIMEOUT.toMillis()))) {
      leader.start();

      long start = leader.division().getRaftLog().getLastCommittedIndex();

      for (int i = 0; i < 20; i++) {
        Deadline.join(leader.propose(new Commit(List.of(), List.of(), 0)));
      }
      Deadline.join(leader.propose(Commit.releasing(7)));

      long turnEnd = leader.division().getRaftLog().getLastCommittedIndex();
      for (FakeFollower follower : List.of(leader.follower(0), leader.follower(1))) {
        // A follower that lags learns of the commit from the request that carries the entry.
        await(() -> follower.committed() == turnEnd);
        assertThat(follower.announced()).filteredOn(index -> index > start).isSubsetOf(turnEnd);
      }
    }
  }

  /// Covers both followers, because the leader may contact either one first.
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void a_read_does_not_wait_for_an_unresponsive_follower(int unresponsive) throws IOException {
    try (TestLeader leader = leader(2, LONG_ELECTION_TIMEOUT)) {
      leader.follower(unresponsive).delayReplies();

      assertThat(Deadline.join(leader.confirm())).isTrue();
    }
  }

  @Test
  void a_pending_read_fails_when_the_leader_steps_down() throws IOException {
    try (TestLeader leader = leader(1, LONG_ELECTION_TIMEOUT)) {
      FakeFollower follower = leader.follower(0);
      follower.delayReplies();
      CompletableFuture<Boolean> read = leader.confirm();
      await(() -> follower.delayed() > 0);

      follower.followAnother(1);
      follower.sendDelayed();

      assertThat(Deadline.join(read)).isFalse();
    }
  }

  /// A fake follower rejects the request to start an election.
  @Test
  void a_leader_accepts_writes_after_a_transfer_has_failed_at_once() throws IOException {
    try (TestLeader leader = leader(1, LONG_ELECTION_TIMEOUT)) {
      try (var _ = new FailingTransfers(leader.division())) {
        Deadline.join(leader.transferTo(0));
      }

      assertThat(Deadline.join(leader.write()).getException()).isNull();
    }
  }

  /// It stores its new term last, and the directory may belong to another server by then.
  @Test
  void closing_waits_for_a_leader_that_is_stepping_down() throws IOException {
    CompletableFuture<Thread> steppingDown = new CompletableFuture<>();
    try (TestLeader leader = leader(1, LONG_ELECTION_TIMEOUT)) {
      RaftServer server = leader.division().getRaftServer();
      FakeFollower follower = leader.follower(0);
      follower.delayReplies();
      leader
          .append()
          .whenComplete((_, _) -> {
            steppingDown.complete(Thread.currentThread());
            await(() -> server.getLifeCycleState() == LifeCycle.State.CLOSED);
          });
      await(() -> follower.delayed() > 0);

      follower.followAnother(1);
      follower.sendDelayed();
      assertThat(Deadline.join(steppingDown).getName()).endsWith("LeaderStateImpl");
    }

    assertThat(steppingDown.join().isAlive()).isFalse();
  }

  /// The leader cannot wait for the next entry, because clients are waiting for this one.
  @ParameterizedTest
  @EnumSource(names = {"NO_REPLY", "DISCONNECT"})
  void the_last_entry_is_resent_if_its_acknowledgement_is_lost(Loss loss) throws IOException {
    // With its only follower silent, the leader must not step down before it has resent the entry.
    try (TestLeader leader =
        new TestLeader(
            directory,
            1,
            Duration.ofSeconds(3),
            (properties, parameters) ->
                GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(
                    properties, TimeDuration.ONE_SECOND))) {
      leader.start();
      leader.follower(0).loseNextReply(loss);

      assertThat(Deadline.join(leader.append())).isEqualTo(1L);
      assertThat(leader.follower(0).received()).containsSubsequence(1L, 1L);
    }
  }

  private TestLeader leader(int followers, Duration electionTimeout) throws IOException {
    TestLeader leader = new TestLeader(directory, followers, electionTimeout);
    leader.start();
    return leader;
  }
}
