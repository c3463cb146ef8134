// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Handler;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.adapters.ratis.patches.transport.StaleAddressPatch;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;
import org.apache.ratis.util.function.CheckedRunnable;

/// Stops this member from requesting votes while it is unable to lead, for example because it
/// cannot unwrap its keys.
///
/// Ratis has no hook that runs before an election, so this class fails the outgoing vote requests
/// instead. The pre-vote then fails, and the candidate retries later without increasing its term.
///
/// This class also clears the flag with which a voter tells a removed candidate to shut down. Ratis
/// would obey a single voter, even one that was rolled back to an old configuration. A member
/// learns of its removal through its join requests instead.
///
/// A [DeadConnectionPatch] replaces the channel to an unreachable voter, and [StaleAddressPatch]
/// keeps the voters' addresses current.
public final class UnfitCandidatePatch {
  /// A cancelled request causes a reconnection only if it has waited this long. Ratis also cancels
  /// requests to healthy voters, as soon as the election is decided.
  private static final long SLOW_VOTE_MILLIS = 500;

  private final DeadConnectionPatch reconnector;
  private final RaftServer server;
  private final Supplier<Optional<String>> notReadyReason;

  /// The members that granted the latest pre-vote. They were reachable a moment ago, so a missing
  /// vote from one of them suggests a slow disk.
  private final Set<RaftPeerId> supporters = ConcurrentHashMap.newKeySet();

  private UnfitCandidatePatch(
      GrpcServicesImpl services, RaftServer server, Supplier<Optional<String>> notReadyReason) {
    this.reconnector = new DeadConnectionPatch(services);
    this.server = server;
    this.notReadyReason = notReadyReason;
  }

  /// Wraps the outgoing RPCs of a server.
  ///
  /// @param beforeStart runs just before the port is opened
  /// @param notReadyReason the reason why this member cannot lead, or empty if it can
  public static GrpcServices wrap(
      GrpcServicesImpl services,
      RaftServer server,
      CheckedRunnable<IOException> beforeStart,
      Supplier<Optional<String>> notReadyReason) {
    Handler requestVote = new UnfitCandidatePatch(services, server, notReadyReason)::requestVote;
    Handler start =
        invocation -> {
          beforeStart.run();
          return invocation.proceed();
        };
    StaleAddressPatch addresses = new StaleAddressPatch(services);
    Handler addPeers =
        invocation -> {
          Collection<?> peers = invocation.firstArgument(Collection.class);
          addresses.update(peers.stream().map(RaftPeer.class::cast).toList());
          return null;
        };
    Map<RatisMethod, Handler> handlers =
        Map.of(
            RatisMethod.SEND_VOTE_REQUEST, requestVote,
            RatisMethod.START_RPC, start,
            RatisMethod.ADD_PEERS, addPeers);
    return Interceptor.wrap(GrpcServices.class, services, handlers, Invocation::proceed);
  }

  private RequestVoteReplyProto requestVote(Invocation invocation) throws Throwable {
    Optional<String> reason = notReadyReason.get();
    if (reason.isPresent()) {
      throw new IOException("This member is not eligible for election. " + reason.get());
    }
    var request = invocation.firstArgument(RequestVoteRequestProto.class);
    RaftPeerId voter = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
    boolean isSupporter = supporters.remove(voter);
    reconnector.refreshIfIdle(voter);
    Timestamp sentAt = Timestamp.currentTime();
    try {
      RequestVoteReplyProto reply = sendUntilCancelled(invocation);
      reconnector.onResponse(voter);
      if (request.getPreVote() && reply.getServerReply().getSuccess()) {
        supporters.add(voter);
      }
      return reply.toBuilder().setShouldShutdown(false).build();
    } catch (StatusRuntimeException e) {
      if (isSupporter && !request.getPreVote()) {
        onMissedVote(request, Duration.ofMillis(sentAt.elapsedTimeMs()));
      }
      if (e.getStatus().getCode() != Status.Code.CANCELLED
          || sentAt.elapsedTimeMs() > SLOW_VOTE_MILLIS) {
        reconnector.reconnect(voter);
      }
      throw e;
    }
  }

  /// Tells [SlowVotePatch] that a vote did not arrive in time.
  private void onMissedVote(RequestVoteRequestProto request, Duration waited) throws IOException {
    RaftGroupId id = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    SlowVotePatch.of(server.getDivision(id))
        .ifPresent(votes -> votes.onMissedVote(request.getCandidateTerm(), waited));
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
