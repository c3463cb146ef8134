// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.authentication.LogChain;
import io.pawl.adapters.ratis.patches.election.StaleConfigurationPatch;
import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Handler;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.adapters.ratis.patches.replication.EarlyAckPatch;
import io.pawl.adapters.ratis.patches.replication.SlowHeartbeatPatch;
import io.pawl.adapters.ratis.patches.snapshot.EarlyConfigurationPatch;
import io.pawl.adapters.ratis.patches.snapshot.PartialSnapshotPatch;
import io.pawl.adapters.ratis.patches.snapshot.PathTraversalPatch;
import io.pawl.ports.support.WarningLimit;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the place of the server behind Ratis' gRPC services, and passes incoming RPCs through the
/// patches. It also has two patches of its own:
///
/// - It rejects RPCs addressed to another member. Otherwise a new node would vote and acknowledge
///   entries on behalf of the previous member at its address, and committed entries could be lost.
/// - It allows only the RPCs that Raft needs. Ratis also serves its admin and client APIs, so
///   anyone who can connect could delete the log. An allowlist covers RPCs that future versions
///   add.
///
/// It also refuses an RPC while [#MAX_CONCURRENT_CALLS] others are in progress.
final class PatchedServer {
  private static final Logger LOG = LoggerFactory.getLogger(PatchedServer.class);
  private static final int MAX_CONCURRENT_CALLS = 32;

  private final RaftServer server;
  private final WarningLimit warnings = new WarningLimit();
  private final Map<RaftGroupId, Group> groups = new ConcurrentHashMap<>();

  /// Limits concurrent RPCs. Each occupies a thread, and they would otherwise pile up behind an RPC
  /// that waits for a hung disk.
  private final Semaphore calls = new Semaphore(MAX_CONCURRENT_CALLS);

  /// The patches of one Raft group. A member has only one group.
  private static final class Group {
    final RaftServer.Division division;
    final EarlyAckPatch acks;
    final StaleConfigurationPatch elections;
    final PartialSnapshotPatch snapshots;

    Group(RaftServer.Division division) {
      this.division = division;
      this.acks = new EarlyAckPatch(division::getRaftLog);
      this.elections = new StaleConfigurationPatch(division);
      this.snapshots = new PartialSnapshotPatch(division);
    }
  }

  PatchedServer(RaftServer server) {
    this.server = server;
  }

  /// Must be called once the divisions have started, and before the port is opened.
  void start() throws IOException {
    for (RaftGroupId id : server.getGroupIds()) {
      Group group = new Group(server.getDivision(id));
      group.elections.start();
      groups.put(id, group);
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
      if (!calls.tryAcquire()) {
        throw new IOException("%s has too many requests in progress.".formatted(server.getId()));
      }
      try {
        return handler.handle(invocation);
      } finally {
        calls.release();
      }
    };
  }

  /// The log chain is checked inside the lock of [EarlyAckPatch], so that no other request can
  /// change the log between that check and the append.
  private Object appendEntries(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(AppendEntriesRequestProto.class);
    Group group = requireOwnGroup(request.getServerRequest());
    try {
      return group.acks.append(request, () -> append(group.division, request));
    } finally {
      group.elections.followConfiguration();
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
    Optional<LogChain> chain = Authenticator.of(division).map(Authenticator::chain);
    if (chain.isPresent()) {
      chain.get().checkAppend(request);
    }
    return SlowHeartbeatPatch.append(server, request);
  }

  /// A disruptive pre-vote is refused first, because the lock's holder may be waiting for the disk.
  /// Any other vote takes the lock, so that it cannot overlook entries that are being appended.
  private Object requestVote(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(RequestVoteRequestProto.class);
    Group group = requireOwnGroup(request.getServerRequest());
    Optional<RequestVoteReplyProto> refusal = group.elections.refuseIfDisruptive(request);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return group.acks.exclusively(
        request.getCandidateTerm(),
        () -> group.elections.vote(request, () -> server.requestVote(request)));
  }

  /// The path is checked before anything is written. [PartialSnapshotPatch] wraps the installation,
  /// so that it can clean up after any failure, and so that its periodic syncs do not hold the lock
  /// that votes and appends need.
  private Object installSnapshot(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(InstallSnapshotRequestProto.class);
    Group group = requireOwnGroup(request.getServerRequest());
    checkPath(request);
    long term = request.getLeaderTerm();
    CheckedSupplier<InstallSnapshotReplyProto, IOException> install =
        () ->
            group.acks.exclusively(
                term, () -> EarlyConfigurationPatch.install(group.division, request));
    boolean continues = false;
    try {
      InstallSnapshotReplyProto reply = group.snapshots.receive(request, install);
      continues = expectsMoreChunks(request, reply);
      return reply;
    } finally {
      group.elections.followConfiguration();
      if (!continues) {
        group.elections.restartTimer(term);
      }
    }
  }

  private static boolean expectsMoreChunks(
      InstallSnapshotRequestProto request, InstallSnapshotReplyProto reply) {
    return reply.getResult() == InstallSnapshotResult.SUCCESS
        && !request.getSnapshotChunk().getDone();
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
  private Group requireOwnGroup(RaftRpcRequestProto request) throws IOException {
    checkRecipient(request);
    RaftGroupId id = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
    Group group = groups.get(id);
    if (group == null) {
      throw new GroupMismatchException("%s is not in %s.".formatted(server.getId(), id));
    }
    return group;
  }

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
