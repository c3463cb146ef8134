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
 * The server as other members reach it over gRPC. It corrects three faults of Ratis 3.3.0:
 *
 * <ul>
 *   <li>Ratis answers messages to another member that had this address before. A new node would
 *       acknowledge entries for that one, and they could be lost.
 *   <li>Ratis accepts management calls and writes from anyone who can connect, for example to
 *       remove the log. Here, only the calls that members make are accepted.
 *   <li>A follower acknowledges some entries before they are durable: see {@link FollowerAcks}.
 * </ul>
 */
final class PatchedServer {
  private final RaftServer server;
  private @Nullable FollowerAcks acks;

  private PatchedServer(RaftServer server) {
    this.server = server;
  }

  static RaftServer of(RaftServer server) {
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
    return new Interceptor<>(RaftServer.class, allowed, PatchedServer::refuse).wrap(server);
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
    requireReceiver(request.getServerRequest());
    return server.startLeaderElection(request);
  }

  private void requireReceiver(RaftRpcRequestProto request) throws IOException {
    String receiver = request.getReplyId().toStringUtf8();
    if (!receiver.equals(server.getId().toString())) {
      throw new IOException("This is %s, and not %s.".formatted(server.getId(), receiver));
    }
  }

  /** Fails if the message is for another member or cluster. */
  private synchronized FollowerAcks acks(RaftRpcRequestProto request) throws IOException {
    requireReceiver(request);
    RaftServer.Division division =
        server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    if (acks == null) {
      acks = new FollowerAcks(division::getRaftLog);
    }
    return acks;
  }

  private static CompletableFuture<?> refuse(Invocation invocation) throws IOException {
    Method method = invocation.method();
    IOException refusal =
        new IOException("%s is not allowed on the member port.".formatted(method.getName()));
    if (method.getReturnType().equals(CompletableFuture.class)) {
      return CompletableFuture.failedFuture(refusal);
    }
    throw refusal;
  }
}
