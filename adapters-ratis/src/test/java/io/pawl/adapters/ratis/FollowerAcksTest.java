// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.patched.ReadConfirmation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A follower acknowledges entries only after its disk has synced them. The test acts as the leader,
 * and delays the disk.
 */
@Execution(ExecutionMode.CONCURRENT)
final class FollowerAcksTest {
  private static final ClientId CLIENT = ClientId.valueOf(new UUID(1, 2));
  private static final long OLD_TERM = 1;
  private static final long NEW_TERM = 2;

  @TempDir Path folder;
  private final SlowDisk disk = new SlowDisk();
  private RatisSettings settings;
  private RaftServer server;
  private LeaderConnection connection;

  @BeforeEach
  void start() throws IOException {
    TestCluster cluster = new TestCluster(folder, 2);
    settings = cluster.settings("n2", null);
    server =
        RaftServer.newBuilder()
            .setServerId(settings.selfId())
            .setProperties(settings.properties())
            .setParameters(TestLeader.parameters(new ReadConfirmation()))
            .setStateMachine(disk)
            .setGroup(cluster.group())
            .build();
    server.start();
    connection = connect();
  }

  @AfterEach
  void stop() throws IOException {
    disk.release();
    connection.close();
    server.close();
  }

  @Test
  void entries_that_are_sent_again_on_a_new_connection_are_acknowledged_after_the_sync()
      throws InterruptedException {
    disk.hold();
    connection.send(entries(OLD_TERM, 0, 2));
    assertThat(connection.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = connect()) {
      second.send(entries(OLD_TERM, 0, 2));

      assertThat(second.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(2);
    }
    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(2);
  }

  @Test
  void entries_that_are_sent_again_with_new_ones_are_acknowledged_after_all_are_synced()
      throws InterruptedException, IOException {
    disk.hold();
    connection.send(entries(OLD_TERM, 0, 2));
    assertThat(connection.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = connect()) {
      second.send(entries(OLD_TERM, 0, 4));

      assertThat(second.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(4);
    }
    assertThat(server.getDivision(settings.group().getGroupId()).getRaftLog().getFlushIndex())
        .isEqualTo(4);
  }

  @Test
  void entries_that_replace_those_of_an_old_leader_are_acknowledged_after_the_sync()
      throws InterruptedException {
    connection.send(entries(OLD_TERM, 0, 9));
    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(9);
    disk.hold();
    connection.send(entries(OLD_TERM, 10, 10));
    assertThat(connection.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = connect()) {
      second.send(replacing(5, 7));
      second.send(entries(NEW_TERM, 8, 9));
      assertThat(second.acknowledgesAtOnce(heartbeat(NEW_TERM))).isFalse();

      disk.finishOneSync();
      assertThat(connection.failure()).hasMessageContaining("not in the log any more");
      disk.awaitSync();
      assertThat(second.acknowledgesAtOnce(heartbeat(NEW_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(7);
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(9);
    }
  }

  @Test
  void entries_that_are_sent_again_during_a_truncation_are_acknowledged_after_the_sync()
      throws InterruptedException {
    connection.send(entries(OLD_TERM, 0, 9));
    assertThat(connection.acknowledgement().getMatchIndex()).isEqualTo(9);
    disk.hold();
    connection.send(entries(OLD_TERM, 10, 10));
    assertThat(connection.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = connect();
        LeaderConnection third = connect()) {
      second.send(replacing(5, 7));
      assertThat(second.acknowledgesAtOnce(heartbeat(NEW_TERM))).isFalse();
      third.send(replacing(5, 7));

      assertThat(third.acknowledgesAtOnce(heartbeat(NEW_TERM))).isFalse();
      disk.release();
      assertThat(third.acknowledgement().getMatchIndex()).isEqualTo(7);
    }
  }

  @Test
  void entries_that_another_leader_has_replaced_are_not_acknowledged() throws InterruptedException {
    disk.hold();
    connection.send(entries(OLD_TERM, 0, 2));
    assertThat(connection.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
    try (LeaderConnection second = connect()) {
      second.send(append(NEW_TERM, 0, 0).build());

      assertThat(second.acknowledgesAtOnce(heartbeat(NEW_TERM))).isFalse();
      disk.release();
      assertThat(second.acknowledgement().getResult()).isEqualTo(AppendResult.SUCCESS);
      assertThat(connection.failure()).hasMessageContaining("not in the log any more");
    }
  }

  @Test
  void appends_before_a_snapshot_do_not_delay_those_after_it() throws InterruptedException {
    disk.hold();
    connection.send(entries(OLD_TERM, 0, 2));
    disk.awaitSync();
    connection.send(entries(OLD_TERM, 3, 4));
    assertThat(connection.acknowledgesAtOnce(heartbeat(OLD_TERM))).isFalse();
    assertThat(connection.install(snapshot()).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
    assertThat(connection.failure()).hasMessageContaining("A snapshot replaced the log");
    disk.release();

    try (LeaderConnection second = connect()) {
      long next = SlowDisk.SNAPSHOT.getIndex() + 1;
      second.send(entries(OLD_TERM, next, next));
      assertThat(second.acknowledgement().getMatchIndex()).isEqualTo(next);
    }
  }

  private LeaderConnection connect() {
    return new LeaderConnection(settings.self().address());
  }

  private static AppendEntriesRequestProto heartbeat(long term) {
    return appendOf(term).build();
  }

  /** Entries that follow others of their term. */
  private static AppendEntriesRequestProto entries(long term, long first, long last) {
    return following(append(term, first, last), term, first);
  }

  /** Entries of the new term that follow others of the old one. */
  private static AppendEntriesRequestProto replacing(long first, long last) {
    return following(append(NEW_TERM, first, last), OLD_TERM, first);
  }

  private static AppendEntriesRequestProto following(
      AppendEntriesRequestProto.Builder append, long term, long first) {
    if (first > 0) {
      append.setPreviousLog(TermIndexProto.newBuilder().setTerm(term).setIndex(first - 1));
    }
    return append.build();
  }

  private static AppendEntriesRequestProto.Builder append(long term, long first, long last) {
    return appendOf(term)
        .addAllEntries(
            LongStream.rangeClosed(first, last).mapToObj(index -> entry(term, index)).toList());
  }

  private static AppendEntriesRequestProto.Builder appendOf(long term) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(header())
        .setLeaderTerm(term)
        .setLeaderCommit(-1);
  }

  private static InstallSnapshotRequestProto snapshot() {
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(header())
        .setLeaderTerm(OLD_TERM)
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setRequestId("whole")
                .setTermIndex(SlowDisk.SNAPSHOT.toProto())
                .setDone(true))
        .build();
  }

  private static RaftRpcRequestProto.Builder header() {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8("n1-00000001"))
        .setReplyId(ByteString.copyFromUtf8("n2-00000002"))
        .setRaftGroupId(
            ProtoUtils.toRaftGroupIdProtoBuilder(RatisSettings.groupId(TestCluster.CLUSTER)));
  }

  private static LogEntryProto entry(long term, long index) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder().setClientId(CLIENT.toByteString()))
        .build();
  }
}
