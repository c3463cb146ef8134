// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patched.Interceptor.Handler;
import io.pawl.adapters.ratis.patched.Interceptor.Invocation;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServerRpc;

/**
 * Stops this member from requesting votes while it is unable to lead, for example because it cannot
 * unwrap its keys.
 *
 * <p>Ratis has no hook that runs before an election, so this class fails the outgoing vote requests
 * instead. The pre-vote then fails, and the candidate retries later without increasing its term.
 *
 * <p>It also ignores a reply's demand to shut down. Ratis obeys any single voter, whose
 * configuration may be replayed. A removed member finds out through its join requests instead.
 */
final class CandidateRpc {
  private CandidateRpc() {}

  /**
   * Wraps the outgoing RPCs of a server.
   *
   * @param notReadyReason the reason why this member cannot lead, or empty if it can
   */
  static GrpcServices wrap(GrpcServices services, Supplier<Optional<String>> notReadyReason) {
    Handler requestVote =
        invocation -> {
          Optional<String> reason = notReadyReason.get();
          if (reason.isPresent()) {
            throw new IOException("This member is not eligible for election. " + reason.get());
          }
          var reply = (RequestVoteReplyProto) requireNonNull(invocation.proceed());
          return reply.toBuilder().setShouldShutdown(false).build();
        };
    return new Interceptor<>(
            GrpcServices.class, Map.of("requestVote", requestVote), Invocation::proceed)
        .wrap(services);
  }

  /** Returns the wrapped object, because Ratis' appender requires the concrete class. */
  static GrpcServicesImpl unwrap(RaftServerRpc rpc) {
    return (GrpcServicesImpl) Interceptor.unwrap(rpc);
  }
}
