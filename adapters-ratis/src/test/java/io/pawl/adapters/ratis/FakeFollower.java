// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static java.util.Objects.requireNonNull;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// A follower that grants every vote and acknowledges every entry, unless told otherwise.
final class FakeFollower implements AutoCloseable {
  private static final int ANY_PORT = 0;

  private final Server server;
  private final AtomicLong lastIndex = new AtomicLong(-1);
  private final AtomicLong acknowledged = new AtomicLong(-1);
  private final AtomicLong committed = new AtomicLong(-1);
  private final Set<Long> announced = ConcurrentHashMap.newKeySet();
  private final AtomicLong heartbeats = new AtomicLong();
  private final Queue<Long> received = new ConcurrentLinkedQueue<>();
  private final AtomicReference<Loss> loss = new AtomicReference<>(Loss.NONE);
  private final Queue<Runnable> delayedReplies = new ConcurrentLinkedQueue<>();
  private final FakeSnapshotService snapshots = new FakeSnapshotService();
  private volatile Mode mode = Mode.FOLLOWING;
  private volatile int termOffset;
  private volatile Function<AppendEntriesRequestProto, Optional<Throwable>> failures =
      request -> Optional.empty();

  private enum Mode {
    FOLLOWING,
    DELAYING,
    NOT_SYNCING,
    REJECTING_AS_COMMITTED,
    FOLLOWING_ANOTHER
  }

  /// How the next acknowledgement is lost.
  enum Loss {
    NONE,
    /// The follower never sends it.
    NO_REPLY,
    /// The follower fails the stream instead.
    DISCONNECT
  }

  FakeFollower(String host) throws IOException {
    this.server =
        NettyServerBuilder.forAddress(new InetSocketAddress(host, ANY_PORT))
            .addService(new Service())
            .build()
            .start();
  }

  int port() {
    return server.getPort();
  }

  FakeSnapshotService snapshots() {
    return snapshots;
  }

  void loseNextReply(Loss kind) {
    loss.set(kind);
  }

  /// Fails the stream of each request for which the function returns an error.
  void failWith(Function<AppendEntriesRequestProto, Optional<Throwable>> errors) {
    failures = errors;
  }

  /// Stops voting, and queues replies until [#sendDelayed] or [#resume].
  void delayReplies() {
    mode = Mode.DELAYING;
  }

  /// Replies only to heartbeats, in which it reports every entry received as committed.
  void stopSyncing() {
    mode = Mode.NOT_SYNCING;
  }

  /// Rejects all further entries as already committed. The first rejection has an outdated commit
  /// index, because Ratis reads that before it checks the entries.
  void rejectAsCommitted() {
    mode = Mode.REJECTING_AS_COMMITTED;
  }

  synchronized int delayed() {
    return delayedReplies.size();
  }

  /// Sends the oldest queued reply. After [#followAnother], it is a `NOT_LEADER` reply.
  synchronized void sendDelayed() {
    requireNonNull(delayedReplies.poll()).run();
  }

  /// Sends all queued replies and stops delaying.
  synchronized void resume() {
    mode = Mode.FOLLOWING;
    while (!delayedReplies.isEmpty()) {
      sendDelayed();
    }
  }

  /// Stops voting, and replies `NOT_LEADER` as if another member had been elected.
  ///
  /// @param offset how far the other leader's term is ahead of this leader's
  void followAnother(int offset) {
    termOffset = offset;
    mode = Mode.FOLLOWING_ANOTHER;
  }

  /// Returns the index of the last entry acknowledged.
  long acknowledged() {
    return acknowledged.get();
  }

  /// Returns the commit indexes that heartbeats have carried.
  Set<Long> announced() {
    return announced;
  }

  /// Returns the highest commit index received.
  long committed() {
    return committed.get();
  }

  /// Returns the indexes of all entries received, including duplicates.
  Queue<Long> received() {
    return received;
  }

  long heartbeats() {
    return heartbeats.get();
  }

  /// Waits for `count` more heartbeats, which tests use as a clock that the leader drives.
  void awaitHeartbeats(int count) {
    long target = heartbeats.get() + count;
    Deadline.await(() -> heartbeats.get() >= target);
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private static RaftRpcReplyProto.Builder replyHeader(RaftRpcRequestProto request) {
    return RaftRpcReplyProto.newBuilder()
        .setRequestorId(request.getRequestorId())
        .setReplyId(request.getReplyId())
        .setRaftGroupId(request.getRaftGroupId())
        .setCallId(request.getCallId())
        .setSuccess(true);
  }

  private synchronized void handle(
      AppendEntriesRequestProto request, StreamObserver<AppendEntriesReplyProto> replies) {
    boolean heartbeat = request.getEntriesCount() == 0;
    if (heartbeat) {
      heartbeats.incrementAndGet();
      announced.add(request.getLeaderCommit());
    }
    committed.accumulateAndGet(request.getLeaderCommit(), Math::max);
    for (LogEntryProto entry : request.getEntriesList()) {
      received.add(entry.getIndex());
      lastIndex.accumulateAndGet(entry.getIndex(), Math::max);
    }
    switch (heartbeat ? Loss.NONE : loss.getAndSet(Loss.NONE)) {
      case DISCONNECT -> replies.onError(Status.UNAVAILABLE.asRuntimeException());
      case NO_REPLY -> {}
      case NONE -> reply(request, replies);
    }
  }

  private void reply(
      AppendEntriesRequestProto request, StreamObserver<AppendEntriesReplyProto> replies) {
    if (mode == Mode.DELAYING) {
      delayedReplies.add(() -> replies.onNext(replyFor(request)));
    } else if (mode != Mode.NOT_SYNCING || request.getEntriesCount() == 0) {
      replies.onNext(replyFor(request));
      acknowledged.set(lastIndex.get());
    }
  }

  private AppendEntriesReplyProto replyFor(AppendEntriesRequestProto request) {
    AppendEntriesReplyProto acknowledgement = acknowledgementOf(request);
    return mode == Mode.FOLLOWING_ANOTHER
        ? acknowledgement.toBuilder()
            .setTerm(request.getLeaderTerm() + termOffset)
            .setResult(AppendResult.NOT_LEADER)
            .build()
        : acknowledgement;
  }

  private AppendEntriesReplyProto acknowledgementOf(AppendEntriesRequestProto request) {
    boolean heartbeat = request.getEntriesCount() == 0;
    boolean rejects = mode == Mode.REJECTING_AS_COMMITTED;
    return AppendEntriesReplyProto.newBuilder()
        .setServerReply(replyHeader(request.getServerRequest()))
        .setTerm(request.getLeaderTerm())
        .setResult(rejects && !heartbeat ? AppendResult.INCONSISTENCY : AppendResult.SUCCESS)
        .setNextIndex(lastIndex.get() + 1)
        .setMatchIndex(
            heartbeat ? -1 : request.getEntries(request.getEntriesCount() - 1).getIndex())
        .setFollowerCommit(reportedCommit(request))
        .setIsHearbeat(heartbeat)
        .build();
  }

  private long reportedCommit(AppendEntriesRequestProto request) {
    return switch (mode) {
      case REJECTING_AS_COMMITTED -> received.size() > 1 ? lastIndex.get() : -1;
      case NOT_SYNCING -> lastIndex.get();
      default -> request.getLeaderCommit();
    };
  }

  private final class Service
      extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {
    @Override
    public void requestVote(
        RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> reply) {
      if (mode != Mode.FOLLOWING && mode != Mode.REJECTING_AS_COMMITTED) {
        return;
      }
      reply.onNext(
          RequestVoteReplyProto.newBuilder()
              .setServerReply(replyHeader(request.getServerRequest()))
              .setTerm(request.getCandidateTerm())
              .build());
      reply.onCompleted();
    }

    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> replies) {
      return new RequestObserver(request ->
          failures
              .apply(request)
              .ifPresentOrElse(replies::onError, () -> handle(request, replies)));
    }

    @Override
    public StreamObserver<InstallSnapshotRequestProto> installSnapshot(
        StreamObserver<InstallSnapshotReplyProto> replies) {
      return snapshots.open(replies);
    }
  }

  private record RequestObserver(Consumer<AppendEntriesRequestProto> handler)
      implements StreamObserver<AppendEntriesRequestProto> {
    @Override
    public void onNext(AppendEntriesRequestProto request) {
      handler.accept(request);
    }

    @Override
    public void onError(Throwable failure) {
      // The leader has stopped, or has closed a broken connection.
    }

    @Override
    public void onCompleted() {
      // The leader has stopped.
    }
  }
}
