// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.authentication.LogChain;
import io.pawl.adapters.ratis.patches.election.SlowVotePatch;
import io.pawl.adapters.ratis.patches.election.StaleConfigurationPatch;
import io.pawl.adapters.ratis.patches.election.SuspendedTimerPatch;
import io.pawl.adapters.ratis.patches.replication.EarlyAckPatch;
import io.pawl.adapters.ratis.patches.replication.SlowHeartbeatPatch;
import io.pawl.adapters.ratis.patches.snapshot.EarlyConfigurationPatch;
import io.pawl.adapters.ratis.patches.snapshot.OverlappingSnapshotPatch;
import io.pawl.adapters.ratis.patches.snapshot.PartialSnapshotPatch;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;

/// Passes the Raft requests that [PatchedServer] has admitted through the patches, and on to a
/// division, which is the part of a Ratis server that serves one Raft group.
///
/// [EarlyAckPatch] has a lock that lets only one request at a time change the log or the vote. This
/// class decides which steps run under that lock.
final class PatchedDivision {
  private final RaftServer.Division division;
  private final EarlyAckPatch earlyAck;
  private final StaleConfigurationPatch staleConfiguration;
  private final PartialSnapshotPatch partialSnapshot;

  PatchedDivision(RaftServer.Division division) {
    this.division = division;
    this.earlyAck = new EarlyAckPatch(division::getRaftLog);
    this.staleConfiguration = new StaleConfigurationPatch(division);
    this.partialSnapshot = new PartialSnapshotPatch(division);
  }

  /// Must be called once the division has started, and before it receives a request.
  void start() throws IOException {
    staleConfiguration.start();
  }

  /// Appends a leader's entries. The [LogChain] checks them under the lock, so that no other
  /// request can change the log between that check and the append.
  CompletableFuture<AppendEntriesReplyProto> appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    try {
      return earlyAck.append(request, () -> checkAndAppend(request));
    } finally {
      staleConfiguration.followConfiguration();
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> checkAndAppend(
      AppendEntriesRequestProto request) throws IOException {
    Optional<LogChain> chain = Authenticator.of(division).map(Authenticator::chain);
    if (chain.isPresent()) {
      chain.get().checkAppend(request);
    }
    return SlowHeartbeatPatch.append(division.getRaftServer(), request);
  }

  /// Decides a vote under the lock, so that it cannot overlook entries that are being appended. A
  /// disruptive pre-vote is refused without the lock, whose holder may be waiting for the disk.
  RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    Optional<RequestVoteReplyProto> refusal =
        SlowVotePatch.of(division).flatMap(slowVote -> slowVote.refuseIfDisruptive(request));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    RaftServer server = division.getRaftServer();
    return earlyAck.exclusively(
        request.getCandidateTerm(),
        () -> staleConfiguration.vote(request, () -> server.requestVote(request)));
  }

  /// Receives one chunk of a snapshot. [PartialSnapshotPatch] runs outside the lock, so that its
  /// periodic syncs do not delay votes and appends, and so that it can clean up after any failure.
  InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    long term = request.getLeaderTerm();
    boolean expectsMoreChunks = false;
    try {
      InstallSnapshotReplyProto reply =
          partialSnapshot.receive(
              request, () -> earlyAck.exclusively(term, () -> installChunk(request)));
      expectsMoreChunks =
          reply.getResult() == InstallSnapshotResult.SUCCESS
              && !request.getSnapshotChunk().getDone();
      return reply;
    } finally {
      staleConfiguration.followConfiguration();
      if (!expectsMoreChunks) {
        SuspendedTimerPatch.restart(division, term);
      }
    }
  }

  private InstallSnapshotReplyProto installChunk(InstallSnapshotRequestProto request)
      throws IOException {
    boolean installsSnapshot = OverlappingSnapshotPatch.prepareLog(division, request);
    if (installsSnapshot) {
      EarlyConfigurationPatch.adopt(division, request);
    }
    return division
        .getRaftServer()
        .installSnapshot(EarlyConfigurationPatch.withoutConfiguration(request));
  }
}
