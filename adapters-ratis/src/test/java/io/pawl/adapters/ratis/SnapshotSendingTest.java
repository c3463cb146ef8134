// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The leader's side of a snapshot transfer. [StockSnapshotsTest] shows Ratis' own.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class SnapshotSendingTest {
  @TempDir Path directory;

  /// Ratis gives up on a joining node that has not responded to anything for a few seconds.
  @Test
  void heartbeats_continue_while_a_chunk_is_in_flight() throws IOException {
    try (SnapshotLeader leader = leaderWithStalledTransfer()) {
      leader.joiner().awaitHeartbeats(5);

      assertThat(leader.joiner().received()).isEmpty();
    }
  }

  @Test
  void a_snapshot_is_verified_while_it_is_sent_and_a_corrupt_one_is_never_completed()
      throws IOException {
    try (SnapshotLeader leader = leader()) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      Path file = leader.snapshot().getFiles().get(0).getPath();
      Files.write(file, new byte[(int) Files.size(file)]);

      leader.startJoin();
      await(() -> joiner.transfers() > 2);

      assertThat(joiner.chunks()).isNotEmpty().noneMatch(SnapshotChunkProto::getDone);
    }
  }

  @Test
  void a_transfer_starts_again_after_a_connection_reset() throws IOException {
    try (SnapshotLeader leader = leader()) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.ignore(chunk -> true);
      CompletableFuture<RaftClientReply> join = leader.startJoin();
      await(() -> joiner.chunks().size() >= SnapshotLeader.WINDOW);

      joiner.reset();

      assertSucceeds(join);
    }
  }

  @Test
  void a_transfer_starts_again_if_its_last_chunk_is_not_acknowledged() throws IOException {
    try (SnapshotLeader leader =
        new SnapshotLeader(
            directory,
            (properties, parameters) ->
                GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(
                    properties, TimeDuration.ONE_SECOND))) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.ignore(SnapshotChunkProto::getDone);
      CompletableFuture<RaftClientReply> join = leader.startJoin();
      await(joiner::hasLastChunk);

      joiner.ignore(chunk -> false);

      assertSucceeds(join);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SNAPSHOT_EXPIRED", "NOT_LEADER"})
  void a_transfer_ends_at_the_first_rejected_chunk_and_starts_again(InstallSnapshotResult rejection)
      throws IOException {
    try (SnapshotLeader leader = leader()) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.replyWith(rejection);
      CompletableFuture<RaftClientReply> join = leader.startJoin();
      await(() -> joiner.transfers() > 1);
      assertThat(joiner.hasLastChunk()).isFalse();
      assertThat(join).isNotDone();

      joiner.replyWith(InstallSnapshotResult.SUCCESS);

      assertSucceeds(join);
    }
  }

  @Test
  void a_node_that_already_has_the_snapshot_is_not_sent_the_rest_of_it() throws IOException {
    try (SnapshotLeader leader = leader()) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.replyWith(InstallSnapshotResult.ALREADY_INSTALLED);

      assertSucceeds(leader.startJoin());

      assertThat(joiner.hasLastChunk()).isFalse();
    }
  }

  /// Otherwise a follower under write load would need the next snapshot after each transfer.
  @Test
  void the_entries_after_a_snapshot_are_kept_until_its_recipient_has_them() throws IOException {
    try (SnapshotLeader leader = leader()) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.ignore(chunk -> true);
      long sent = leader.snapshot().getIndex();
      CompletableFuture<RaftClientReply> join = leader.startJoin();
      await(() -> !joiner.chunks().isEmpty());

      leader.appendUntil(() -> latestOnDisk(leader) > sent);
      // Ratis looks for a new snapshot after the first entry, and before it applies the second.
      leader.append();
      leader.append();
      assertThat(leader.snapshot().getIndex()).isEqualTo(sent);

      joiner.reset();
      assertSucceeds(join);
      assertThat(leader.joiner().received()).contains(sent + 1);
      leader.appendUntil(() -> leader.snapshot().getIndex() > sent);
    }
  }

  @Test
  void a_requested_snapshot_purges_the_entries_that_a_follower_lacks() throws IOException {
    try (SnapshotLeader leader = leaderWithStalledTransfer()) {
      long last = leader.append();

      leader.takeSnapshot();

      assertThat(leader.snapshot().getIndex()).isEqualTo(last);
    }
  }

  /// Writing the requested snapshot deletes the file that the leader was sending.
  @Test
  void a_kept_snapshot_is_given_up_before_a_requested_one_is_complete() throws IOException {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    try (SnapshotLeader leader = leaderWithStalledTransfer()) {
      long sent = leader.snapshot().getIndex();
      leader.appendUntil(() -> latestOnDisk(leader) > sent);
      leader.append();
      leader.applier().holdSnapshotsUntil(release);

      leader.machine().snapshotter().request();

      leader.appendUntil(() -> leader.snapshot().getIndex() > sent);
      release.complete(true);
    }
  }

  @Test
  void entries_are_not_kept_for_a_follower_once_the_log_has_outgrown_the_snapshot()
      throws IOException {
    try (SnapshotLeader leader = leaderWithStalledTransfer()) {
      long sent = leader.snapshot().getIndex();

      leader.machine().snapshotter().onEntryApplied(Integer.MAX_VALUE);

      leader.appendUntil(() -> leader.snapshot().getIndex() > sent);
    }
  }

  @Test
  void entries_are_not_kept_for_a_follower_that_has_stopped_responding() throws IOException {
    try (SnapshotLeader leader = leaderWithStalledTransfer()) {
      long sent = leader.snapshot().getIndex();

      leader.joiner().close();

      leader.appendUntil(() -> leader.snapshot().getIndex() > sent);
    }
  }

  private SnapshotLeader leaderWithStalledTransfer() throws IOException {
    SnapshotLeader leader = leader();
    FakeSnapshotService joiner = leader.joiner().snapshots();
    joiner.ignore(chunk -> true);
    leader.startJoin();
    await(() -> !joiner.chunks().isEmpty());
    return leader;
  }

  private static long latestOnDisk(SnapshotLeader leader) {
    return requireNonNull(leader.machine().getStateMachineStorage().getLatestSnapshot()).getIndex();
  }

  private static void assertSucceeds(CompletableFuture<RaftClientReply> join) {
    assertThat(Deadline.join(join).isSuccess()).isTrue();
  }

  private SnapshotLeader leader() throws IOException {
    return new SnapshotLeader(directory, (properties, parameters) -> {});
  }
}
