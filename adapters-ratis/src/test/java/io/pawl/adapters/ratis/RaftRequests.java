// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;

/** Requests that other members send to a {@link TestFollower}. */
final class RaftRequests {
  static final long OLD_TERM = 1;
  static final long NEW_TERM = 2;

  private static final ClientId CLIENT = ClientId.valueOf(new UUID(1, 2));

  private RaftRequests() {}

  static AppendEntriesRequestProto heartbeat(long term) {
    return emptyAppend(term).build();
  }

  /** Entries whose predecessor has the same term. */
  static AppendEntriesRequestProto entries(long term, long first, long last) {
    return withPrevious(append(term, first, last), term, first);
  }

  /** Entries of the new term whose predecessor has the old term. */
  static AppendEntriesRequestProto overwriting(long first, long last) {
    return withPrevious(append(NEW_TERM, first, last), OLD_TERM, first);
  }

  private static AppendEntriesRequestProto withPrevious(
      AppendEntriesRequestProto.Builder append, long term, long first) {
    if (first > 0) {
      append.setPreviousLog(TermIndexProto.newBuilder().setTerm(term).setIndex(first - 1));
    }
    return append.build();
  }

  private static AppendEntriesRequestProto.Builder append(long term, long first, long last) {
    return emptyAppend(term)
        .addAllEntries(
            LongStream.rangeClosed(first, last).mapToObj(index -> entry(term, index)).toList());
  }

  private static AppendEntriesRequestProto.Builder emptyAppend(long term) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(header())
        .setLeaderTerm(term)
        .setLeaderCommit(-1);
  }

  static InstallSnapshotRequestProto snapshot() {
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

  /** A vote request from n3, whose log is empty. */
  static RequestVoteRequestProto voteRequest(long term) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(header().setRequestorId(ByteString.copyFromUtf8("n3-00000003")))
        .setCandidateTerm(term)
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
