// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.seal.Envelope;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The encrypted log in a real cluster.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class EncryptedLogTest {
  private static final String PREFIX = "distinctive-name/";
  private static final int ROTATIONS = 3;

  @TempDir Path directory;

  @Test
  void the_raft_key_rotates_under_load_and_leader_changes_and_a_new_member_catches_up()
      throws IOException {
    try (TestCluster cluster = threeMembers()) {
      AtomicInteger written = new AtomicInteger();
      for (int round = 0; round < ROTATIONS; round++) {
        rotateAndRestartLeaderUnderLoad(cluster, written);
      }

      int joiner = cluster.add("mvstore");
      cluster.start(joiner);
      cluster.awaitMembers(0, 1, 2, joiner);
      assertThat(cluster.node(joiner).keys()).hasSize(written.get());
      assertThat(cluster.node(joiner).get(PREFIX + 0)).isEqualTo(SECRET);

      cluster.stopAll();
      Set<Envelope> commits = new HashSet<>();
      for (int i = 0; i < cluster.size(); i++) {
        Path log = cluster.node(i).memberDirectory().resolve("log");
        assertThat(TestDirectories.filesContaining(PREFIX, log)).isEmpty();
        LogFiles.sealedProposals(log).forEach(proposal -> commits.add(envelopeOf(proposal)));
      }

      assertThat(commits).hasSizeGreaterThanOrEqualTo(written.get());
      // Without the salts, which would hide a reused epoch.
      assertThat(commits).map(it -> List.of(it.dek(), it.nonce())).doesNotHaveDuplicates();
      assertThat(commits.stream().map(Envelope::dek).distinct())
          .hasSizeGreaterThanOrEqualTo(ROTATIONS);
    }
  }

  @Test
  void a_follower_with_a_removal_planted_in_its_log_rejoins_as_a_new_member() throws IOException {
    try (TestCluster cluster = threeMembers()) {
      int victim = (cluster.leader() + 1) % cluster.size();
      cluster.node(victim).put("a", SECRET);
      String oldId = cluster.node(victim).memberId();
      cluster.stop(victim);
      Path log = cluster.node(victim).memberDirectory().resolve("log");
      List<LogEntryProto> entries = LogFiles.read(log);
      long term = entries.getLast().getTerm();
      entries.add(LogFiles.plantedRemoval("a", term, entries.size()));
      LogFiles.write(log, entries.stream().map(LogEntryProto::toByteArray).toList(), 0);

      cluster.start(victim);
      cluster.awaitMembers(0, 1, 2);

      assertThat(cluster.node(victim).memberId()).isNotEqualTo(oldId);
      assertThat(cluster.node(victim).get("a")).isEqualTo(SECRET);
    }
  }

  private static void rotateAndRestartLeaderUnderLoad(TestCluster cluster, AtomicInteger written) {
    int leader = cluster.leader();
    TestNode follower = cluster.node((leader + 1) % cluster.size());
    AtomicBoolean isDone = new AtomicBoolean();
    Runnable load =
        () -> {
          while (!isDone.get()) {
            follower.put(PREFIX + written.get(), SECRET);
            written.incrementAndGet();
          }
        };
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(load, task -> new Thread(task, "writer").start());

    follower.rotate(Purpose.RAFT);
    cluster.stop(leader);
    cluster.start(leader);
    cluster.awaitReady();

    int target = written.get() + 10;
    Deadline.await(() -> "writes continue", () -> writer.isDone() || written.get() > target);
    isDone.set(true);
    Deadline.join(writer);
  }

  private static Envelope envelopeOf(Proposal proposal) {
    return Envelope.decode(((SealedCommand) proposal.command()).envelope()).orElseThrow();
  }

  private TestCluster threeMembers() throws IOException {
    return new TestCluster(directory, "mvstore", "mvstore", "mvstore");
  }
}
