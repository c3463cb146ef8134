// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static com.google.common.base.Preconditions.checkState;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.ClientInvocationId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RetryCache;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.jspecify.annotations.Nullable;

/** The Ratis group member that a {@link SealedLog} runs on. */
final class LogMember {
  /** How long a leader rejects writes for lack of a writer session before it steps down. */
  private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(5);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final int maxEntrySize;
  private final SealedLogMeters meters;

  /** When the first write was rejected for lack of a session, or null if none has been. */
  private volatile @Nullable Long firstRejectionNanos;

  private LogMember(RaftServer server, RaftServer.Division division) {
    this.server = server;
    this.division = division;
    this.maxEntrySize =
        RaftServerConfigKeys.Log.Appender.bufferByteLimit(server.getProperties()).getSizeInt();
    this.meters = new SealedLogMeters(division.getMemberId());
  }

  /** Must not be called before Ratis has initialized the state machine. */
  static LogMember of(BaseStateMachine application) {
    RaftServer server = application.getServer().getNow(null);
    checkState(server != null, "The state machine's initialize() must call super.initialize().");
    try {
      return new LogMember(server, server.getDivision(application.getGroupId()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RaftGroupId group() {
    return division.getMemberId().getGroupId();
  }

  /** Returns Ratis' entry size limit. Appending a larger entry makes the leader step down. */
  int maxEntrySize() {
    return maxEntrySize;
  }

  SealedLogMeters meters() {
    return meters;
  }

  boolean isClosing() {
    return division.getInfo().getLifeCycleState().isClosingOrClosed();
  }

  /**
   * Replies with {@link LeaderNotReadyException}, so that the client retries. It would not retry
   * after the {@code StateMachineException} that follows, but Ratis sends only the first reply.
   */
  void replyNotReady(RaftClientRequest request) {
    RetryCache.Entry pending =
        division.getRetryCache().getIfPresent(ClientInvocationId.valueOf(request));
    if (pending != null) {
      pending
          .getReplyFuture()
          .complete(
              RaftClientReply.newBuilder()
                  .setRequest(request)
                  .setException(new LeaderNotReadyException(division.getMemberId()))
                  .build());
    }
    Long first = firstRejectionNanos;
    if (first == null) {
      firstRejectionNanos = System.nanoTime();
    } else if (System.nanoTime() - first > STEP_DOWN_TIMEOUT.toNanos()) {
      firstRejectionNanos = null;
      stepDown();
    }
  }

  private void stepDown() {
    try {
      var unused =
          server.transferLeadershipAsync(
              new TransferLeadershipRequest(
                  ClientId.randomId(),
                  server.getId(),
                  group(),
                  0,
                  null,
                  STEP_DOWN_TIMEOUT.toMillis()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return division.getMemberId().toString();
  }
}
