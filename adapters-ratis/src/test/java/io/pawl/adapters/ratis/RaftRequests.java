// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.relay.RaftPeers;
import io.pawl.ports.log.RaftMember;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/// Requests that other members send to a [TestFollower].
final class RaftRequests {
  static final long OLD_TERM = 1;
  static final long NEW_TERM = 2;

  private static final ClientId CLIENT = ClientId.valueOf(new UUID(1, 2));

  private RaftRequests() {}

  static AppendEntriesRequestProto heartbeat(long term) {
    return emptyAppend(term).build();
  }

  /// Entries whose predecessor has the same term.
  static AppendEntriesRequestProto entries(long term, long first, long last) {
    return withPrevious(append(term, first, last), term, first);
  }

  /// Entries of the new term whose predecessor has the old term.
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

  static AppendEntriesRequestProto append(
      long term, Optional<TermIndex> previous, List<LogEntryProto> entries, long committed) {
    AppendEntriesRequestProto.Builder append = emptyAppend(term).addAllEntries(entries);
    previous.map(TermIndex::toProto).ifPresent(append::setPreviousLog);
    return append.setLeaderCommit(committed).build();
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
                .setRequestId(UUID.randomUUID().toString())
                .setTermIndex(SlowDisk.SNAPSHOT.toProto())
                .setDone(true))
        .build();
  }

  /// The second chunk of a snapshot whose first chunk has not arrived. It covers no entry, so the
  /// patches leave it to Ratis.
  static InstallSnapshotRequestProto unexpectedChunk() {
    InstallSnapshotRequestProto.Builder request = snapshot().toBuilder();
    request
        .getSnapshotChunkBuilder()
        .setRequestIndex(1)
        .setDone(false)
        .getTermIndexBuilder()
        .setIndex(-1);
    return request.build();
  }

  /// A new transfer of a snapshot that a [MemoryApplier] can load, one byte at a time.
  static List<InstallSnapshotRequestProto> snapshotChunks(long leaderTerm, TermIndex last) {
    return snapshotChunks(leaderTerm, last, 0);
  }

  static List<InstallSnapshotRequestProto> snapshotChunks(
      long leaderTerm, TermIndex last, long lineage) {
    String transfer = UUID.randomUUID().toString();
    String position = last.getTerm() + " " + last.getIndex();
    ByteString content =
        ByteString.copyFromUtf8(lineage == 0 ? position : position + " " + lineage);
    return IntStream.range(0, content.size())
        .mapToObj(index ->
            InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(leaderTerm)
                .setSnapshotChunk(chunk(last, content, index).setRequestId(transfer))
                .build())
        .toList();
  }

  /// A chunk that writes a file beside a group's directory. Its transfer's ID leads there from
  /// `tmp/snapshot-x`, which must exist for that path to resolve, so its first file creates it.
  static InstallSnapshotRequestProto chunkThatEscapes(Path group, String fileName) {
    InstallSnapshotRequestProto.Builder request = snapshot().toBuilder();
    SnapshotChunkProto.Builder chunk =
        request.getSnapshotChunkBuilder().setRequestId("x/../../..").setDone(false);
    chunk
        .addFileChunksBuilder()
        .setFilename("sm/%s/tmp/snapshot-x/f".formatted(group.getFileName()));
    chunk
        .addFileChunksBuilder()
        .setFilename("sm/" + fileName)
        .setData(ByteString.copyFromUtf8("planted"));
    return request.build();
  }

  private static SnapshotChunkProto.Builder chunk(TermIndex last, ByteString content, int index) {
    boolean isLast = index == content.size() - 1;
    return SnapshotChunkProto.newBuilder()
        .setRequestIndex(index)
        .setTermIndex(last.toProto())
        .setTotalSize(content.size())
        .setDone(isLast)
        .addFileChunks(
            FileChunkProto.newBuilder()
                .setFilename("sm/snapshot.%s_%s".formatted(last.getTerm(), last.getIndex()))
                .setFileDigest(
                    ByteString.copyFrom(MD5FileUtil.newMD5().digest(content.toByteArray())))
                .setOffset(index)
                .setData(content.substring(index, index + 1))
                .setDone(isLast));
  }

  /// A vote request from n3, whose log is empty.
  static RequestVoteRequestProto voteRequest(long term) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(header().setRequestorId(ByteString.copyFromUtf8("n3-00000003")))
        .setCandidateTerm(term)
        .build();
  }

  /// A vote request from a candidate whose log ends with `last`.
  static RequestVoteRequestProto voteRequest(String candidate, long term, TermIndex last) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(header().setRequestorId(ByteString.copyFromUtf8(candidate)))
        .setCandidateTerm(term)
        .setCandidateLastEntry(last.toProto())
        .build();
  }

  /// The first entry of the log: a joint configuration that adds n2 to n1 and n3.
  static AppendEntriesRequestProto jointConfiguration() {
    return emptyAppend(OLD_TERM).addEntries(jointConfigurationEntry()).build();
  }

  /// A snapshot's chunk, which carries the [#jointConfiguration].
  static InstallSnapshotRequestProto chunkWithConfiguration(boolean isLast) {
    InstallSnapshotRequestProto.Builder request = snapshot().toBuilder();
    request.getSnapshotChunkBuilder().setDone(isLast);
    return request.setLastRaftConfigurationLogEntryProto(jointConfigurationEntry()).build();
  }

  private static LogEntryProto jointConfigurationEntry() {
    RaftConfigurationProto.Builder members =
        RaftConfigurationProto.newBuilder().addPeers(peer("n2-00000002"));
    for (String old : List.of("n1-00000001", "n3-00000003")) {
      members.addPeers(peer(old)).addOldPeers(peer(old));
    }
    return LogEntryProto.newBuilder().setTerm(OLD_TERM).setConfigurationEntry(members).build();
  }

  /// A joint configuration that removes n2, and leaves only n1.
  static AppendEntriesRequestProto removal(long index) {
    RaftConfigurationProto.Builder members =
        RaftConfigurationProto.newBuilder()
            .addPeers(peer("n1-00000001"))
            .addOldPeers(peer("n1-00000001"))
            .addOldPeers(peer("n2-00000002"));
    LogEntryProto.Builder entry =
        LogEntryProto.newBuilder().setTerm(OLD_TERM).setIndex(index).setConfigurationEntry(members);
    return withPrevious(emptyAppend(OLD_TERM).addEntries(entry), OLD_TERM, index);
  }

  static RaftPeerProto peer(String id) {
    return RaftPeers.peer(new RaftMember(id, TestCluster.HOST + ":1", "http")).getRaftPeerProto();
  }

  private static RaftRpcRequestProto.Builder header() {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8("n1-00000001"))
        .setReplyId(ByteString.copyFromUtf8("n2-00000002"))
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(TestCluster.GROUP));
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
