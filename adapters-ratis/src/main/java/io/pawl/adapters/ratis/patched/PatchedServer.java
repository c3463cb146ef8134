// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import io.pawl.adapters.ratis.patched.Interceptor.Handler;
import io.pawl.adapters.ratis.patched.Interceptor.Invocation;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Guards the server against incoming RPCs:
 *
 * <ul>
 *   <li>It rejects RPCs addressed to another member. Otherwise a new node would vote and
 *       acknowledge entries on behalf of the previous member at its address, and committed entries
 *       could be lost.
 *   <li>It allows only the RPCs that Raft needs. Ratis also serves its admin and client APIs, so
 *       anyone who can connect could delete the log. An allowlist covers RPCs that future versions
 *       add.
 *   <li>It delays acknowledgements until the entries are durable: see {@link FollowerAcks}.
 * </ul>
 */
final class PatchedServer {
  private final RaftServer server;
  private @Nullable FollowerAcks acks;

  private PatchedServer(RaftServer server) {
    this.server = server;
  }

  static RaftServer wrap(RaftServer server) {
    PatchedServer patched = new PatchedServer(server);
    Map<String, Handler> allowed =
        Map.of(
            "appendEntriesAsync", patched::appendEntries,
            "requestVote", patched::requestVote,
            "installSnapshot", patched::installSnapshot,
            "startLeaderElection", patched::startLeaderElection,
            // Ratis calls these two while it creates its gRPC services.
            "getId", Invocation::proceed,
            "getProperties", Invocation::proceed);
    return new Interceptor<>(RaftServer.class, allowed, PatchedServer::reject).wrap(server);
  }

  private Object appendEntries(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(AppendEntriesRequestProto.class);
    return acks(request.getServerRequest())
        .append(request, () -> server.appendEntriesAsync(request));
  }

  private Object requestVote(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(RequestVoteRequestProto.class);
    return acks(request.getServerRequest())
        .exclusively(request.getCandidateTerm(), () -> server.requestVote(request));
  }

  private Object installSnapshot(Invocation invocation) throws IOException {
    var request = invocation.firstArgument(InstallSnapshotRequestProto.class);
    return acks(request.getServerRequest()).install(request, () -> server.installSnapshot(request));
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

  /** Throws if the request is addressed to another member or cluster. */
  private synchronized FollowerAcks acks(RaftRpcRequestProto request) throws IOException {
    checkRecipient(request);
    RaftServer.Division division =
        server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    if (acks == null) {
      acks = new FollowerAcks(division::getRaftLog);
    }
    return acks;
  }

  private static CompletableFuture<?> reject(Invocation invocation) throws IOException {
    Method method = invocation.method();
    IOException rejection =
        new IOException("%s is not allowed on the member port.".formatted(method.getName()));
    if (method.getReturnType().equals(CompletableFuture.class)) {
      return CompletableFuture.failedFuture(rejection);
    }
    throw rejection;
  }
}
