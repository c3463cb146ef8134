// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.transport.MessageLimits;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Replication makes progress although a single message takes longer than the usual timeouts.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class SlowLinkTest {
  /// The largest request takes eight seconds at this rate.
  private static final int BYTES_PER_SECOND = MessageLimits.MAX_ENTRY_BYTES / 8;

  private static final int BACKLOG_BYTES = MessageLimits.MAX_ENTRY_BYTES * 9 / 8;

  @TempDir Path directory;

  @Test
  void a_follower_catches_up_without_being_flooded_with_duplicates() throws IOException {
    TestCluster cluster = new TestCluster(directory, 3);
    // On a busy machine, the backlog takes many entries, and a small snapshot would replace them.
    cluster.setSnapshotEvery(LogSettings.AUTOMATIC_SNAPSHOTS);
    try (cluster) {
      cluster.startAll();
      String follower = cluster.awaitFollowers().get(0);
      cluster.stop(follower);
      appendBacklog(cluster);
      long last = cluster.log(cluster.awaitLeader()).status().last().index();

      try (SlowLink link = cluster.behindSlowLink(follower, BYTES_PER_SECOND)) {
        cluster.start(follower);
        await(() -> cluster.log(follower).status().applied() >= last);

        // An election on a busy machine may cause one request to be sent again.
        assertThat(link.delivered()).isBetween((long) BACKLOG_BYTES, 3L * BACKLOG_BYTES);
      }
    }
  }

  @Test
  void a_snapshot_arrives_although_a_chunk_takes_longer_than_the_timeout() throws IOException {
    try (SnapshotLeader leader =
        new SnapshotLeader(
            directory,
            (properties, parameters) ->
                GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(
                    properties, TimeDuration.ONE_SECOND))) {
      leader.joiner().snapshots().delayFirstChunk(Duration.ofMillis(1500));

      assertThat(Deadline.join(leader.startJoin()).isSuccess()).isTrue();
    }
  }

  private static void appendBacklog(TestCluster cluster) {
    Proposal proposal = TestCluster.proposal(1);
    int size = Proposal.encode(List.of(proposal)).length();
    for (long appended = 0; appended < BACKLOG_BYTES; ) {
      RatisLog leader = cluster.log(cluster.awaitLeader());
      List<CompletableFuture<Result>> results =
          Collections.nCopies(MessageLimits.MAX_QUEUED_PROPOSALS, proposal).stream()
              .map(leader::propose)
              .toList();
      appended += size * results.stream().filter(it -> it.join() instanceof Result.Done).count();
    }
  }
}
