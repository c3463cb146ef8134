// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;

/// Sends a candidate's requests for votes and pre-votes, and copes with voters that are slow or
/// unreachable. It resends a request whose deadline has expired. If a request fails or is
/// cancelled, it tells [SlowVotePatch] of a voter whose disk seems slow, and replaces the
/// connection, unless the cancellation came early.
public final class VoteRequester {
  /// A cancelled request causes a reconnection only if it has waited this long. Ratis also cancels
  /// requests to healthy voters, as soon as the election is decided.
  private static final long SLOW_VOTE_MILLIS = 500;

  private final RaftServer server;
  private final DeadConnectionPatch deadConnection;

  /// The members that granted the latest pre-vote. They were reachable a moment ago, so a missing
  /// vote from one of them suggests a slow disk.
  private final Set<RaftPeerId> supporters = ConcurrentHashMap.newKeySet();

  public VoteRequester(RaftServer server, DeadConnectionPatch deadConnection) {
    this.server = server;
    this.deadConnection = deadConnection;
  }

  /// Handles Ratis' call to send one request, and returns the voter's reply.
  public RequestVoteReplyProto send(Invocation invocation) throws Throwable {
    var request = invocation.firstArgument(RequestVoteRequestProto.class);
    RaftPeerId voter = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
    boolean wasSupporter = supporters.remove(voter);
    deadConnection.refreshIfIdle(voter);
    Timestamp sentAt = Timestamp.currentTime();
    try {
      RequestVoteReplyProto reply = sendUntilCancelled(invocation);
      deadConnection.onResponse(voter);
      if (request.getPreVote() && reply.getServerReply().getSuccess()) {
        supporters.add(voter);
      }
      return withoutShutdownFlag(reply);
    } catch (StatusRuntimeException e) {
      if (wasSupporter && !request.getPreVote()) {
        onMissedVote(request, Duration.ofMillis(sentAt.elapsedTimeMs()));
      }
      boolean wasCancelled = e.getStatus().getCode() == Status.Code.CANCELLED;
      if (!wasCancelled || sentAt.elapsedTimeMs() > SLOW_VOTE_MILLIS) {
        deadConnection.reconnect(voter);
      }
      throw e;
    }
  }

  /// Clears the flag with which a voter tells a removed candidate to shut down. Ratis would obey a
  /// single voter, even one that was rolled back to an old configuration. A member learns of its
  /// removal through its join requests instead.
  private static RequestVoteReplyProto withoutShutdownFlag(RequestVoteReplyProto reply) {
    return reply.toBuilder().setShouldShutdown(false).build();
  }

  /// Tells [SlowVotePatch] that a vote did not arrive in time.
  private void onMissedVote(RequestVoteRequestProto request, Duration waited) throws IOException {
    RaftGroupId id = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    SlowVotePatch.of(server.getDivision(id))
        .ifPresent(slowVote -> slowVote.onMissedVote(request.getCandidateTerm(), waited));
  }

  /// Resends a vote request whenever its deadline expires, because an election on slow disks can
  /// outlast the deadline that Ratis gives every request.
  private static RequestVoteReplyProto sendUntilCancelled(Invocation invocation) throws Throwable {
    while (true) {
      try {
        return (RequestVoteReplyProto) requireNonNull(invocation.proceed());
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
          throw e;
        }
      }
    }
  }
}
