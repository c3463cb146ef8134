// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import io.pawl.adapters.ratis.patches.election.UnfitCandidatePatch;
import io.pawl.adapters.ratis.patches.election.VoteRequester;
import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Handler;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import io.pawl.adapters.ratis.patches.transport.DeadConnectionPatch;
import io.pawl.adapters.ratis.patches.transport.StaleAddressPatch;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedRunnable;

/// Takes the place of the gRPC services through which a Ratis server reaches its peers. It passes
/// outgoing vote requests and new peer addresses through the patches, and forwards all other calls.
final class PatchedServices {
  private PatchedServices() {}

  /// Returns the services that the server must use.
  ///
  /// @param beforeStart runs just before the port is opened
  /// @param notReadyReason the reason why this member cannot lead, or empty if it can
  static GrpcServices wrap(
      GrpcServicesImpl services,
      RaftServer server,
      CheckedRunnable<IOException> beforeStart,
      Supplier<Optional<String>> notReadyReason) {
    VoteRequester voteRequester = new VoteRequester(server, new DeadConnectionPatch(services));
    StaleAddressPatch staleAddress = new StaleAddressPatch(services);

    Handler requestVote =
        invocation -> {
          UnfitCandidatePatch.requireEligible(notReadyReason);
          return voteRequester.send(invocation);
        };
    Handler start =
        invocation -> {
          beforeStart.run();
          return invocation.proceed();
        };
    Handler addPeers =
        invocation -> {
          Collection<?> peers = invocation.firstArgument(Collection.class);
          staleAddress.update(peers.stream().map(RaftPeer.class::cast).toList());
          return null;
        };
    Map<RatisMethod, Handler> handlers =
        Map.of(
            RatisMethod.SEND_VOTE_REQUEST, requestVote,
            RatisMethod.START_RPC, start,
            RatisMethod.ADD_PEERS, addPeers);
    return Interceptor.wrap(GrpcServices.class, services, handlers, Invocation::proceed);
  }
}
