// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Handler;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.adapters.ratis.patches.snapshot.PathTraversalPatch;
import io.pawl.ports.support.WarningLimit;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the place of the server behind Ratis' gRPC services, and decides which incoming RPCs are
/// admitted. It passes appends, votes and snapshots on to a [PatchedDivision]. It refuses:
///
/// - An RPC that Raft does not need. Ratis also serves its admin and client APIs, so anyone who can
///   connect could delete the log. An allowlist covers RPCs that future versions add.
/// - An RPC that is addressed to another member. Otherwise a new node would vote and acknowledge
///   entries on behalf of the previous member at its address, and committed entries could be lost.
/// - A snapshot chunk with a path that [PathTraversalPatch] does not expect.
/// - Any RPC while [#MAX_CONCURRENT_CALLS] others are in progress.
final class PatchedServer {
  private static final Logger LOG = LoggerFactory.getLogger(PatchedServer.class);
  private static final int MAX_CONCURRENT_CALLS = 32;

  private final RaftServer server;
  private final WarningLimit warnings = new WarningLimit();

  /// Ratis supports several Raft groups per server, but a member has only one.
  private final Map<RaftGroupId, PatchedDivision> divisions = new ConcurrentHashMap<>();

  /// Limits concurrent RPCs. Each occupies a thread, and they would otherwise pile up behind an RPC
  /// that waits for a hung disk.
  private final Semaphore callPermits = new Semaphore(MAX_CONCURRENT_CALLS);

  PatchedServer(RaftServer server) {
    this.server = server;
  }

  /// Must be called once the divisions have started, and before the port is opened.
  void start() throws IOException {
    for (RaftGroupId id : server.getGroupIds()) {
      PatchedDivision division = new PatchedDivision(server.getDivision(id));
      division.start();
      divisions.put(id, division);
    }
  }

  /// Returns the server that Ratis' gRPC services call.
  RaftServer proxy() {
    Map<RatisMethod, Handler> allowed =
        Map.of(
            RatisMethod.APPEND_ENTRIES_ASYNC, limited(this::appendEntries),
            RatisMethod.REQUEST_VOTE, limited(this::requestVote),
            RatisMethod.INSTALL_SNAPSHOT, limited(this::installSnapshot),
            RatisMethod.START_LEADER_ELECTION, limited(this::startLeaderElection),
            // Ratis calls these two while it creates its gRPC services.
            RatisMethod.GET_ID, Invocation::proceed,
            RatisMethod.GET_PROPERTIES, Invocation::proceed);
    return Interceptor.wrap(RaftServer.class, server, allowed, this::reject);
  }

  private Handler limited(Handler handler) {
    return invocation -> {
      if (!callPermits.tryAcquire()) {
        throw new IOException("%s has too many requests in progress.".formatted(server.getId()));
      }
      try {
        return handler.handle(invocation);
      } finally {
        callPermits.release();
      }
    };
  }

  private Object appendEntries(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(AppendEntriesRequestProto.class);
    return divisionFor(request.getServerRequest()).appendEntries(request);
  }

  private Object requestVote(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(RequestVoteRequestProto.class);
    return divisionFor(request.getServerRequest()).requestVote(request);
  }

  private Object installSnapshot(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(InstallSnapshotRequestProto.class);
    PatchedDivision division = divisionFor(request.getServerRequest());
    checkPath(request);
    return division.installSnapshot(request);
  }

  private void checkPath(InstallSnapshotRequestProto request) throws IOException {
    if (PathTraversalPatch.hasExpectedPath(request.getSnapshotChunk())) {
      return;
    }
    if (warnings.permits("snapshot path")) {
      LOG.warn(
          "Refused a snapshot chunk with an invalid path. No member sends one, so check who can connect.");
    }
    throw new IOException("The snapshot chunk has an invalid transfer ID or file name.");
  }

  private Object startLeaderElection(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(StartLeaderElectionRequestProto.class);
    checkRecipient(request.getServerRequest());
    return server.startLeaderElection(request);
  }

  private void checkRecipient(RaftRpcRequestProto request) throws IOException {
    String recipient = request.getReplyId().toStringUtf8();
    if (!recipient.equals(server.getId().toString())) {
      throw new IOException(
          "Request for member %s reached member %s.".formatted(recipient, server.getId()));
    }
  }

  /// Throws if the request is addressed to another member or cluster.
  private PatchedDivision divisionFor(RaftRpcRequestProto request) throws IOException {
    checkRecipient(request);
    RaftGroupId id = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
    PatchedDivision division = divisions.get(id);
    if (division == null) {
      throw new GroupMismatchException("%s is not in %s.".formatted(server.getId(), id));
    }
    return division;
  }

  /// Fails a method that is not on the allowlist. An asynchronous one returns a failed future.
  private CompletableFuture<?> reject(Invocation invocation) throws IOException {
    String method = invocation.methodName();
    if (warnings.permits(method)) {
      LOG.warn(
          "Refused the call {} on the member port. No member sends it, so check who can connect.",
          method);
    }
    IOException rejection =
        new IOException("%s is not allowed on the member port.".formatted(method));
    if (invocation.returnType().equals(CompletableFuture.class)) {
      return CompletableFuture.failedFuture(rejection);
    }
    throw rejection;
  }
}
