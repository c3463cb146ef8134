// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.transport.MemberTls;
import io.pawl.ports.testkit.Deadline;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.apache.ratis.grpc.util.StreamObserverWithTimeout;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.TimeDuration;

/// A connection on which the test plays the leader to a real follower.
final class LeaderConnection implements AutoCloseable {
  private static final int MAX_HEARTBEATS = 50;

  private final ManagedChannel channel;
  private final StreamObserver<AppendEntriesRequestProto> requests;
  private final BlockingQueue<AppendEntriesReplyProto> heartbeats = new LinkedBlockingQueue<>();
  private final BlockingQueue<AppendEntriesReplyProto> acknowledgements =
      new LinkedBlockingQueue<>();
  private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();

  LeaderConnection(String address) {
    this(NettyChannelBuilder.forTarget(address).usePlaintext());
  }

  LeaderConnection(String address, SSLContext tls) {
    this(NettyChannelBuilder.forTarget(address).sslContext(MemberTls.clientContext(tls)));
  }

  private LeaderConnection(NettyChannelBuilder builder) {
    this.channel = builder.build();
    this.requests =
        RaftServerProtocolServiceGrpc.newStub(channel)
            .appendEntries(new ReplyObserver<>(this::dispatch));
  }

  void send(AppendEntriesRequestProto request) {
    requests.onNext(request);
  }

  /// Sends a snapshot chunk without waiting for the reply.
  void sendChunk(InstallSnapshotRequestProto chunk) {
    RaftServerProtocolServiceGrpc.newStub(channel)
        .installSnapshot(new ReplyObserver<>(reply -> {}))
        .onNext(chunk);
  }

  /// Plays a candidate, and returns whether the follower grants its vote.
  boolean isGranted(RequestVoteRequestProto request) {
    return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
        .requestVote(request)
        .getServerReply()
        .getSuccess();
  }

  /// Sends a snapshot chunk and waits for the reply.
  InstallSnapshotReplyProto install(InstallSnapshotRequestProto request)
      throws InterruptedException {
    BlockingQueue<InstallSnapshotReplyProto> replies = new LinkedBlockingQueue<>();
    // Ratis' appender sends snapshots through the same wrapper.
    StreamObserverWithTimeout.<InstallSnapshotRequestProto>newInstance(
            "snapshot",
            Object::toString,
            () -> TimeDuration.ONE_MINUTE,
            /* outstandingLimit= */ 1,
            interceptor ->
                RaftServerProtocolServiceGrpc.newStub(channel)
                    .withInterceptors(interceptor)
                    .installSnapshot(new ReplyObserver<>(replies::add)))
        .onNext(request);
    return Deadline.take(replies, "snapshot reply");
  }

  /// Sends snapshot chunks one by one, and asserts that the follower accepts each.
  void installAll(List<InstallSnapshotRequestProto> chunks) throws InterruptedException {
    for (InstallSnapshotRequestProto chunk : chunks) {
      assertThat(install(chunk).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
    }
  }

  /// Waits for the next reply to a request with entries.
  AppendEntriesReplyProto acknowledgement() throws InterruptedException {
    return Deadline.take(acknowledgements, "acknowledgement");
  }

  Throwable failure() throws InterruptedException {
    return Deadline.take(failures, "failure");
  }

  /// Whether the follower has acknowledged an append without waiting for its disk. Such an
  /// acknowledgement would arrive during the heartbeat round trips that this method makes.
  boolean acknowledgesImmediately(AppendEntriesRequestProto heartbeat) throws InterruptedException {
    for (int i = 0; i < MAX_HEARTBEATS && acknowledgements.isEmpty(); i++) {
      send(heartbeat);
      Deadline.take(heartbeats, "heartbeat reply");
    }
    return !acknowledgements.isEmpty();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  private void dispatch(AppendEntriesReplyProto reply) {
    (reply.getIsHearbeat() ? heartbeats : acknowledgements).add(reply);
  }

  private final class ReplyObserver<T> implements StreamObserver<T> {
    private final Consumer<T> handler;

    private ReplyObserver(Consumer<T> handler) {
      this.handler = handler;
    }

    @Override
    public void onNext(T reply) {
      handler.accept(reply);
    }

    @Override
    public void onError(Throwable failure) {
      failures.add(failure);
    }

    @Override
    public void onCompleted() {
      failures.add(new IllegalStateException("The follower closed the stream."));
    }
  }
}
