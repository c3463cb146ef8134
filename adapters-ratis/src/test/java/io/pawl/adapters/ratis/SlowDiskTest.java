// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.TestCluster.proposal;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Real members with slow or hung disks. `SlownessProperties` covers the decision itself.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SlowDiskTest {
  /// Too slow for any proposal, although every sync completes.
  private static final Duration SYNC = Duration.ofMillis(3500);

  @TempDir Path directory;

  @Test
  void a_leader_whose_syncs_outlast_the_deadline_says_so_and_is_replaced() {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 3)) {
      String slow = cluster.awaitLeader();
      RatisLog log = cluster.log(slow);
      try (SlowSyncs syncs = new SlowSyncs(SYNC)) {
        syncs.add(cluster.member(slow));
        await(() -> hasProblemUnderLoad(log) && log.status().role() != MemberRole.LEADER);
        cluster.append(2);
      }

      await(() -> log.problem().isEmpty());
      cluster.awaitSameState();
    }
  }

  @Test
  void if_all_disks_are_slow_every_member_says_so() {
    List<String> names = List.of("n1", "n2", "n3");
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 3)) {
      List<RatisLog> logs = names.stream().map(cluster::log).toList();
      try (SlowSyncs syncs = new SlowSyncs(SYNC)) {
        names.stream().map(cluster::member).forEach(syncs::add);
        await(() -> logs.stream().allMatch(SlowDiskTest::hasProblemUnderLoad));
      }

      cluster.append(2);
      await(() -> logs.stream().allMatch(log -> log.problem().isEmpty()));
    }
  }

  /// A later leader may truncate the others, and the member would seem to have lost them.
  @Test
  void a_member_is_held_only_to_the_committed_entries_that_it_acknowledged() {
    try (TestCluster cluster = TestCluster.startedWithUniqueIds(directory, 4)) {
      cluster.append(1);
      RatisLog leader = cluster.log(cluster.awaitLeader());
      List<RaftMember> followers = cluster.awaitFollowers().stream().map(cluster::member).toList();
      try (SlowSyncs syncs = new SlowSyncs(Deadline.TIMEOUT)) {
        followers.stream().skip(1).forEach(syncs::add);
        leader.propose(proposal(2));

        await(() -> {
          long acknowledged =
              Deadline.join(
                  leader
                      .join(
                          new Applicant(
                              followers.get(0), ClusterVersion.INITIAL, /* wasMember= */ true))
                      .exceptionally(refused -> 0L));
          assertThat(acknowledged).isLessThanOrEqualTo(highestCommit(cluster));
          return leader.problem().isPresent() || leader.status().role() != MemberRole.LEADER;
        });
      }
    }
  }

  private static long highestCommit(TestCluster cluster) {
    return Stream.of("n1", "n2", "n3", "n4")
        .mapToLong(name -> cluster.log(name).status().committed())
        .max()
        .orElseThrow();
  }

  @Test
  void a_leader_whose_store_hangs_is_replaced_and_recovers() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      String stalled = cluster.awaitLeader();
      RatisLog log = cluster.log(stalled);
      cluster.applier(stalled).block();
      log.propose(proposal(1));

      await(() -> log.problem().isPresent());
      cluster.append(2);
      assertThat(log.status().role()).isNotEqualTo(MemberRole.LEADER);

      cluster.applier(stalled).resume();
      await(() -> log.problem().isEmpty());
      cluster.awaitSameState();
    }
  }

  /// Such a leader accepts no proposal, so no later write would reveal the stall.
  @Test
  @EnabledOnOs(value = LINUX, disabledReason = "Blocks on a pipe from mkfifo.")
  void a_new_leader_that_hangs_while_storing_its_configuration_is_replaced() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      cluster.append(1);
      cluster.awaitSameState();
      String stalled = cluster.awaitFollowers().get(0);
      RatisLog log = cluster.log(stalled);
      RatisLog previous = cluster.log(cluster.awaitLeader());
      Path pipe = cluster.stallNextConfiguration(stalled);
      long term = log.status().term();
      while (log.status().term() == term) {
        Deadline.join(previous.transferLeadership(Set.of(cluster.member(stalled).id())));
      }

      try {
        await(() -> log.problem().isPresent());
        cluster.append(2);
        assertThat(log.status().role()).isNotEqualTo(MemberRole.LEADER);
      } finally {
        Files.readAllBytes(pipe);
      }
    }
  }

  /// Proposes without waiting for the result, and returns whether the member has a problem.
  private static boolean hasProblemUnderLoad(RatisLog log) {
    log.propose(proposal(1));
    return log.problem().isPresent();
  }
}
