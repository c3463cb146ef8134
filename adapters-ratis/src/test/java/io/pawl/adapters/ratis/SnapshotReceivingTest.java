// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.RaftRequests.NEW_TERM;
import static io.pawl.adapters.ratis.RaftRequests.OLD_TERM;
import static io.pawl.adapters.ratis.RaftRequests.chunkThatEscapes;
import static io.pawl.adapters.ratis.RaftRequests.snapshotChunks;
import static io.pawl.ports.testkit.Deadline.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.patches.updater.LostReloadPatch;
import io.pawl.domain.machine.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The follower's side of a snapshot transfer. The test plays the leader.
@Execution(ExecutionMode.CONCURRENT)
final class SnapshotReceivingTest {
  private static final TermIndex FIRST = TermIndex.valueOf(OLD_TERM, 10);
  private static final TermIndex SECOND = TermIndex.valueOf(OLD_TERM, 20);

  @TempDir Path directory;
  private TestCluster cluster;
  private LeaderConnection leader;
  private Path group;

  @BeforeEach
  void start() {
    cluster = new TestCluster(directory, 2);
    cluster.start("n2");
    leader = new LeaderConnection(cluster.member("n2").address());
    group = cluster.stored("n2").directory();
  }

  @AfterEach
  void stop() {
    cluster.applier("n2").resume();
    leader.close();
    cluster.close();
    assertThat(cluster.halts()).isEmpty();
  }

  /// The leader counts it as replicated, and a vote that ignored it could lose those entries.
  @Test
  void a_snapshot_counts_as_the_end_of_the_log_while_it_is_being_loaded() throws Exception {
    cluster.applier("n2").block();

    send(snapshotChunks(OLD_TERM, FIRST));

    RatisLog log = cluster.log("n2");
    assertThat(log.status().last()).isEqualTo(new LogPosition(OLD_TERM, FIRST.getIndex()));
    assertThat(requireNonNull(log.division().getStateMachine().getLatestSnapshot()).getTermIndex())
        .isEqualTo(FIRST);
  }

  @Test
  void a_member_does_not_stand_for_election_while_it_is_loading_a_snapshot() throws Exception {
    cluster.applier("n2").block();
    send(snapshotChunks(OLD_TERM, FIRST));
    assertThat(cluster.log("n2").problem()).contains("This member is loading a snapshot.");

    cluster.applier("n2").resume();

    await(() -> cluster.log("n2").problem().isEmpty());
  }

  @Test
  @Tag("faults")
  void a_snapshot_is_synced_before_it_is_moved_into_place_and_acknowledged() throws Exception {
    List<InstallSnapshotRequestProto> chunks = snapshotChunks(OLD_TERM, FIRST);
    String transfer = chunks.get(0).getSnapshotChunk().getRequestId();
    try (SyncRecorder syncs = new SyncRecorder(directory)) {
      send(chunks);

      assertThat(syncs.stop())
          .containsSubsequence(
              group.resolve("tmp/snapshot-%s/snapshot.1_10".formatted(transfer)),
              group.resolve("sm"));
    }
  }

  /// A crash between Ratis' two renames would leave the member without any snapshot.
  @Test
  void a_snapshot_replaces_the_previous_one_without_replacing_their_directory() throws Exception {
    send(snapshotChunks(OLD_TERM, FIRST));
    awaitLoaded(FIRST);
    Object before = Files.getAttribute(group.resolve("sm"), "fileKey");

    send(snapshotChunks(OLD_TERM, SECOND));
    awaitLoaded(SECOND);

    assertThat(Files.getAttribute(group.resolve("sm"), "fileKey")).isEqualTo(before);
    assertThat(snapshotFiles()).containsExactly("sm/snapshot.1_20");
  }

  @Test
  void interrupted_transfers_are_deleted_when_the_next_one_starts() throws Exception {
    for (int i = 0; i < 3; i++) {
      send(snapshotChunks(OLD_TERM, FIRST).subList(0, 2));

      assertThat(snapshotFiles()).hasSize(1);
    }
  }

  @Test
  void a_transfer_that_fails_is_deleted_at_once() throws Exception {
    List<InstallSnapshotRequestProto> chunks = snapshotChunks(OLD_TERM, FIRST);
    send(chunks.subList(0, chunks.size() - 1));
    InstallSnapshotRequestProto.Builder corrupt = chunks.getLast().toBuilder();
    corrupt.getSnapshotChunkBuilder().getFileChunksBuilder(0).setData(ByteString.copyFromUtf8("x"));

    leader.sendChunk(corrupt.build());

    assertThat(leader.failure()).hasMessageContaining("MD5 mismatch");
    assertThat(snapshotFiles()).isEmpty();
  }

  @Test
  void an_interrupted_transfer_is_deleted_when_the_term_of_its_leader_ends() throws Exception {
    send(snapshotChunks(OLD_TERM, FIRST).subList(0, 2));

    leader.send(RaftRequests.heartbeat(NEW_TERM));

    await(() -> requireNonNull(group.resolve("tmp").toFile().list()).length == 0);
  }

  @Test
  void a_deposed_leader_does_not_disturb_the_transfer_of_its_successor() throws Exception {
    List<InstallSnapshotRequestProto> chunks = snapshotChunks(NEW_TERM, SECOND);
    send(chunks.subList(0, 2));

    assertThat(leader.install(snapshotChunks(OLD_TERM, FIRST).get(0)).getResult())
        .isEqualTo(InstallSnapshotResult.NOT_LEADER);

    send(chunks.subList(2, chunks.size()));
    awaitLoaded(SECOND);
  }

  @Test
  void a_chunk_cannot_write_outside_the_inbox() throws Exception {
    Path outside = Files.writeString(group.resolveSibling("settings"), "original");

    leader.sendChunk(chunkThatEscapes(group, "settings"));

    assertRefusedWithoutWriting();
    assertThat(outside).hasContent("original");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "replaced", "x/..", "00000000-0000-0000-0000-000000000000/.."})
  void the_id_of_a_transfer_must_be_a_uuid(String id) throws Exception {
    InstallSnapshotRequestProto.Builder request =
        snapshotChunks(OLD_TERM, FIRST).get(0).toBuilder();
    request.getSnapshotChunkBuilder().setRequestId(id);

    leader.sendChunk(request.build());

    assertRefusedWithoutWriting();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sm/snapshot.1_11", "sm/more/snapshot.1_10", "sm/../snapshot.1_10"})
  void every_file_of_a_chunk_must_be_named_after_the_snapshot(String name) throws Exception {
    InstallSnapshotRequestProto.Builder request =
        snapshotChunks(OLD_TERM, FIRST).get(0).toBuilder();
    request.getSnapshotChunkBuilder().addFileChunksBuilder().setFilename(name);

    leader.sendChunk(request.build());

    assertRefusedWithoutWriting();
  }

  private void assertRefusedWithoutWriting() throws Exception {
    assertThat(leader.failure()).hasMessageContaining("invalid transfer ID or file name");
    assertThat(snapshotFiles()).isEmpty();
  }

  @Test
  void a_start_deletes_what_transfers_have_left_behind_and_nothing_else() throws Exception {
    send(snapshotChunks(OLD_TERM, FIRST).subList(0, 2));
    cluster.stop("n2");
    Files.createFile(Files.createDirectories(group.resolve("tmp/notes")).resolve("snapshot.txt"));

    cluster.start("n2");

    assertThat(snapshotFiles()).containsExactly("tmp/notes/snapshot.txt");
  }

  private void send(List<InstallSnapshotRequestProto> chunks) throws InterruptedException {
    for (InstallSnapshotRequestProto chunk : chunks) {
      assertThat(leader.install(chunk).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
    }
  }

  private void awaitLoaded(TermIndex snapshot) {
    RatisLog log = cluster.log("n2");
    await(() ->
        log.status().applied() == snapshot.getIndex()
            && !LostReloadPatch.isPending(log.division()));
  }

  /// Returns the complete and partial snapshots on the follower's disk.
  private List<String> snapshotFiles() throws IOException {
    try (Stream<Path> files = Files.walk(group)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches("snapshot\\..*(?<!md5)"))
          .map(file -> group.relativize(file).toString())
          .toList();
    }
  }
}
