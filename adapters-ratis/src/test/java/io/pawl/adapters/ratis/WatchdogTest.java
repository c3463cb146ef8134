// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.TestCluster.proposal;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.ports.MemberRole;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A leader is replaced when its disk stalls, but not when the disk is merely slow. */
@Execution(ExecutionMode.CONCURRENT)
final class WatchdogTest {
  private static final int MAX_POLLS = 3;

  @TempDir Path directory;

  @Test
  @Tag("faults")
  void a_leader_whose_store_hangs_is_replaced_and_recovers() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      String stalled = cluster.awaitLeader();
      RatisLog log = cluster.log(stalled);
      cluster.applier(stalled).block();
      var unused = log.propose(proposal(1));

      await(() -> log.problem().isPresent());
      cluster.append(2);
      assertThat(log.status().role()).isNotEqualTo(MemberRole.LEADER);

      cluster.applier(stalled).resume();
      await(() -> log.problem().isEmpty());
      cluster.awaitSameState();
    }
  }

  /** Such a leader accepts no proposal, so no later write would reveal the stall. */
  @Test
  @Tag("faults")
  @EnabledOnOs(value = LINUX, disabledReason = "Blocks on a pipe from mkfifo.")
  void a_new_leader_that_hangs_while_storing_its_configuration_is_replaced() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      cluster.append(1);
      cluster.awaitSameState();
      String stalled = cluster.awaitFollowers().get(0);
      RatisLog log = cluster.log(stalled);
      RatisLog previous = cluster.log(cluster.awaitLeader());
      Path pipe =
          new StoredLog(cluster.settings(stalled, null).groupDirectory())
              .configurationFile()
              .resolveSibling("raft-meta.conf.tmp");
      // Opening a pipe blocks until it has a reader.
      Deadline.join(new ProcessBuilder("mkfifo", pipe.toString()).start().onExit());
      long term = log.status().term();
      while (log.status().term() == term) {
        Deadline.join(previous.transferLeadership(Set.of(cluster.member(stalled).id())));
      }

      try {
        await(() -> log.problem().isPresent());
        cluster.append(2);
        assertThat(log.status().role()).isNotEqualTo(MemberRole.LEADER);
      } finally {
        var unused = Files.readAllBytes(pipe);
      }
    }
  }

  @Test
  void a_disk_has_stalled_only_while_a_write_waits_and_none_completes() {
    AtomicBoolean isWriting = new AtomicBoolean();
    AtomicLong completed = new AtomicLong();
    DiskMonitor disk = new DiskMonitor(isWriting::get, completed::get, MAX_POLLS);

    poll(disk, MAX_POLLS);
    assertThat(disk.isStalled()).as("idle").isFalse();

    isWriting.set(true);
    for (int i = 0; i < MAX_POLLS; i++) {
      completed.incrementAndGet();
      poll(disk, MAX_POLLS);
      assertThat(disk.isStalled()).as("slow").isFalse();
    }

    disk.poll();
    assertThat(disk.isStalled()).as("hung").isTrue();

    completed.incrementAndGet();
    disk.poll();
    assertThat(disk.isStalled()).as("recovered").isFalse();
  }

  private static void poll(DiskMonitor disk, int times) {
    for (int i = 0; i < times; i++) {
      disk.poll();
    }
  }
}
