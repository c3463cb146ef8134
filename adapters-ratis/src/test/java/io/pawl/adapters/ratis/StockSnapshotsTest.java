// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.chunkThatEscapes;
import static io.pawl.adapters.ratis.RaftRequests.entries;
import static io.pawl.adapters.ratis.RaftRequests.overwriting;
import static io.pawl.adapters.ratis.RaftRequests.snapshot;
import static io.pawl.adapters.ratis.RaftRequests.snapshotChunks;
import static io.pawl.adapters.ratis.RaftRequests.voteRequest;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Reproduces the defects in Ratis' snapshot transfer. As in [StockRatisTest], every test asserts
/// the *wrong* behavior.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class StockSnapshotsTest {
  @TempDir Path directory;
  private final StockRpc rpc = new StockRpc();
  private final SlowDisk disk = new SlowDisk();

  @Test
  @Justifies("the separate thread in BlockingTransferPatch")
  void a_follower_gets_no_heartbeats_while_a_chunk_is_in_flight() throws IOException {
    try (SnapshotLeader leader = new SnapshotLeader(directory, rpc::install)) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.ignore(chunk -> true);

      leader.startJoin();
      await(() -> !joiner.chunks().isEmpty());
      leader.awaitHeartbeats(10);

      assertThat(leader.joiner().heartbeats()).isZero();
    }
  }

  @Test
  @Justifies("the handling of stream errors in SnapshotStream")
  void a_failed_stream_blocks_the_appender_until_its_chunks_time_out() throws IOException {
    try (SnapshotLeader leader = new SnapshotLeader(directory, rpc::install)) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.ignore(chunk -> true);
      leader.startJoin();
      await(() -> joiner.chunks().size() == SnapshotLeader.WINDOW);

      joiner.reset();
      leader.awaitHeartbeats(30);

      assertThat(joiner.transfers()).isOne();
    }
  }

  @Test
  @Justifies("the timeout in SnapshotStream")
  void the_last_chunks_of_a_snapshot_never_time_out() throws IOException {
    TimeDuration timeout = TimeDuration.ONE_SECOND;
    try (SnapshotLeader leader =
        new SnapshotLeader(
            directory,
            (properties, parameters) -> {
              sendInOneChunk(properties, parameters);
              GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, timeout);
            })) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.ignore(SnapshotChunkProto::getDone);
      leader.startJoin();
      await(joiner::hasLastChunk);

      leader.awaitHeartbeats(60);

      assertThat(joiner.transfers()).isOne();
      assertThat(leader.joiner().heartbeats()).isZero();
    }
  }

  /// With more chunks, a reply that arrives before its chunk is queued could end the transfer.
  private void sendInOneChunk(RaftProperties properties, Parameters parameters) {
    rpc.install(properties, parameters);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.ONE_KB);
  }

  /// A rejected chunk also stays in the queue of pending ones (RATIS-2703). `ALREADY_INSTALLED` is
  /// ignored too, but not reliably: a reply that arrives before its chunk is queued fails the
  /// stream.
  @Test
  @Justifies("the handling of replies in SnapshotStream")
  void the_whole_snapshot_is_sent_to_a_follower_that_declines_every_chunk() throws IOException {
    try (SnapshotLeader leader = new SnapshotLeader(directory, rpc::install)) {
      FakeSnapshotService joiner = leader.joiner().snapshots();
      joiner.replyWith(InstallSnapshotResult.SNAPSHOT_EXPIRED);

      leader.startJoin();

      await(() -> joiner.chunks().size() > SnapshotLeader.WINDOW && joiner.hasLastChunk());
    }
  }

  @Test
  @Justifies("CorruptSourcePatch")
  void a_snapshot_that_does_not_match_its_stored_digest_is_sent() throws IOException {
    try (SnapshotLeader leader = new SnapshotLeader(directory, this::sendInOneChunk)) {
      Path file = leader.snapshot().getFiles().get(0).getPath();
      Files.write(file, new byte[(int) Files.size(file)]);

      leader.startJoin();

      await(leader.joiner().snapshots()::hasLastChunk);
    }
  }

  @Test
  @Justifies("the direct use of gRPC in SnapshotStream")
  void a_snapshot_chunk_stays_in_memory_after_it_is_acknowledged() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      WeakReference<?> chunk = sendSnapshot(leader);
      WeakReference<?> garbage = new WeakReference<>(snapshot());

      // The JVM ignores the request while another test is in a JNI critical section.
      await(() -> {
        System.gc();
        return garbage.get() == null;
      });

      assertThat(chunk.get()).isNotNull();
    }
  }

  private static WeakReference<?> sendSnapshot(LeaderConnection leader)
      throws InterruptedException {
    InstallSnapshotRequestProto chunk = snapshot();
    leader.installAll(List.of(chunk));
    return new WeakReference<>(chunk);
  }

  @Test
  @Justifies("the syncs in PartialSnapshotPatch and SnapshotDirectory.publishReceived")
  void a_snapshot_is_acknowledged_before_it_is_synced() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect();
        SyncRecorder syncs = new SyncRecorder(directory)) {
      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT));

      assertThat(syncs.stop())
          .isNotEmpty()
          .noneMatch(path -> path.endsWith("snapshot.1_10") || path.endsWith("sm"));
    }
  }

  /// Between the two renames, there is no snapshot directory, and no start puts it back.
  @Test
  @Justifies("SnapshotDirectory.getSnapshotDir")
  void installing_a_snapshot_replaces_the_whole_snapshot_directory() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      Path snapshots = storage(follower).getStateMachineDir().toPath();
      Object before = Files.getAttribute(snapshots, "fileKey");

      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT));

      assertThat(Files.getAttribute(snapshots, "fileKey")).isNotEqualTo(before);
    }
  }

  @Test
  @Justifies("the deletions in PartialSnapshotPatch")
  void an_interrupted_transfer_is_never_deleted() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT).subList(0, 2));

      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT));

      assertThat(storage(follower).getTmpDir().listFiles(File::isDirectory)).hasSize(1);
    }
  }

  /// The candidate can then overwrite entries that were committed with this follower's help.
  @Test
  @Justifies("Snapshotter.acceptReceived reporting the snapshot before it is loaded")
  void a_follower_that_is_loading_a_snapshot_votes_for_a_candidate_with_an_empty_log()
      throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      leader.send(entries(OLD_TERM, 0, 2));
      assertThat(leader.acknowledgement().getMatchIndex()).isEqualTo(2);
      disk.stallLoad();
      leader.installAll(snapshotChunks(OLD_TERM, SlowDisk.SNAPSHOT));

      var vote = follower.division().getRaftServer().requestVote(voteRequest(NEW_TERM));

      assertThat(vote.getServerReply().getSuccess()).isTrue();
    }
  }

  @Test
  @Justifies("DiscardedWritesPatch")
  void a_snapshot_that_arrives_while_writes_are_queued_closes_the_server() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      disk.stall();
      leader.send(entries(OLD_TERM, 0, 2));
      disk.awaitSync();
      // The new term starts a segment, which has to wait for that sync.
      leader.send(overwriting(3, 4));
      await(() -> follower.log().getNextIndex() == 5);

      leader.installAll(snapshotChunks(NEW_TERM, TermIndex.valueOf(NEW_TERM, 10)));
      disk.release();

      await(() -> !follower.division().getInfo().isAlive());
    }
  }

  @Test
  @Justifies("FailedTruncationPatch")
  void a_truncation_that_fails_reports_success() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      leader.send(entries(OLD_TERM, 0, 4));
      leader.acknowledgement();
      Path segment = storage(follower).getCurrentDir().toPath().resolve("log_inprogress_0");
      Files.delete(segment);
      Files.createDirectory(segment);

      Deadline.join(follower.log().truncate(2));

      assertThat(follower.log().getFlushIndex()).isEqualTo(4);
    }
  }

  @Test
  @Justifies("PathTraversalPatch")
  void a_peer_can_overwrite_a_file_outside_the_storage_directory() throws Exception {
    try (TestFollower follower = follower();
        LeaderConnection leader = follower.connect()) {
      Path group = storage(follower).getRoot().toPath();
      Path outside = Files.writeString(group.resolveSibling("settings"), "original");

      leader.installAll(List.of(chunkThatEscapes(group, "settings")));

      assertThat(outside).hasContent("planted");
    }
  }

  @Test
  @Justifies("SnapshotDigests.compute")
  void the_digest_of_more_than_two_gibibytes_cannot_be_computed() throws IOException {
    File sparse = directory.resolve("snapshot.1_10").toFile();
    try (RandomAccessFile file = new RandomAccessFile(sparse, "rw")) {
      file.setLength(Integer.MAX_VALUE + 2L);
    }

    assertThatThrownBy(() -> MD5FileUtil.computeMd5ForFile(sparse)).hasMessage("Negative position");
  }

  private static RaftStorageDirectory storage(TestFollower follower) {
    return follower.division().getRaftStorage().getStorageDir();
  }

  private TestFollower follower() throws IOException {
    return new TestFollower(directory, disk, rpc::install);
  }
}
