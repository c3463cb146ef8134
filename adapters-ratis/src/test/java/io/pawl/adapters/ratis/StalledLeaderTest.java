// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.TestCluster.proposal;
import static io.pawl.ports.testkit.Deadline.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.timing.Timeouts;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Result;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Real leaders that cannot append, each for another reason. `StallDetectorTest` covers the
/// decision itself.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class StalledLeaderTest {
  @TempDir Path directory;

  @Test
  void a_leader_with_a_transfer_that_never_ends_says_so_and_is_replaced() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      String stalled = cluster.awaitLeader();
      RatisLog log = cluster.log(stalled);
      String successor = cluster.awaitFollowers().get(0);
      RaftPeerId id = cluster.division(successor).getId();
      await(() -> log.followers().matchIndex(id) == log.status().last().index());
      cluster.stop(successor);
      try (FailingTransfers transfers = new FailingTransfers(log.division())) {
        transfers.requestUnpatched(id);
      }
      cluster.start(successor);

      assertThat(awaitProblemUnderLoad(log)).contains("LeaderSteppingDownException");

      cluster.append(2);
      assertThat(cluster.awaitLeader()).isNotEqualTo(stalled);
    }
  }

  /// Such a leader cannot step down, but its heartbeats need the lock too.
  @Test
  void a_leader_whose_lock_is_never_released_says_so_and_is_replaced() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      RatisLog log = cluster.log(cluster.awaitLeader());
      RatisLog follower = cluster.log(cluster.awaitFollowers().get(0));

      synchronized (log.division()) {
        follower.propose(proposal(1));
        await(() -> log.problem().isPresent());
        assertThat(log.problem().orElseThrow()).contains("did not reply");
        await(() -> follower.propose(proposal(2)).join() instanceof Result.Done);
      }

      cluster.awaitSameState();
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void a_sole_member_that_has_leaked_its_permits_says_so_and_recovers_in_a_new_term()
      throws ReflectiveOperationException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");
      leakPermits(log.division());

      assertThat(awaitProblemUnderLoad(log)).contains("ResourceUnavailableException");

      cluster.append(2);
      await(() -> log.problem().isEmpty());
    }
  }

  @Test
  void a_sole_member_that_stalls_in_every_term_never_looks_healthy_in_between() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");
      long first = log.status().term();
      cluster.cipher("n1").refusesEntries = true;
      assertThat(awaitProblemUnderLoad(log)).contains("KEK_UNAVAILABLE");

      await(() -> log.status().term() > first && isUnhealthyUnderLoad(log));
      long second = log.status().term();
      await(() -> {
        assertThat(isUnhealthyUnderLoad(log)).isTrue();
        return log.status().term() > second;
      });
    }
  }

  @Test
  void deliberate_refusals_are_no_stall() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");
      cluster.setAdmission("n1", _ -> Optional.of(new Result.Refused(LogError.OVERLOADED, "")));
      Timestamp start = Timestamp.currentTime();

      await(() -> {
        assertThat(isUnhealthyUnderLoad(log)).isFalse();
        return start.elapsedTimeMs() > Timeouts.TOLERANCE.plus(Timeouts.ENTRY).toMillis();
      });
    }
  }

  private static String awaitProblemUnderLoad(RatisLog log) {
    await(() -> isUnhealthyUnderLoad(log));
    return log.problem().orElseThrow();
  }

  private static boolean isUnhealthyUnderLoad(RatisLog log) {
    log.propose(proposal(1));
    return log.problem().isPresent();
  }

  /// Takes all the permits for pending writes that Ratis has in this term.
  private static void leakPermits(RaftServer.Division division)
      throws ReflectiveOperationException {
    Object role = RatisField.ROLE.get(division);
    Object leader = requireNonNull(((AtomicReference<?>) RatisField.LEADER_STATE.get(role)).get());
    Method acquire = leader.getClass().getDeclaredMethod("tryAcquirePendingRequest", Message.class);
    acquire.setAccessible(true);
    Object permit;
    do {
      permit = acquire.invoke(leader, Message.EMPTY);
    } while (permit != null);
  }
}
