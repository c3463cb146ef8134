// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedSupplier;

/// The streaming gRPC call that sends one snapshot to a follower. It keeps a bounded number of
/// chunks in flight, and fails as soon as the call does, a chunk is rejected, or the next reply is
/// overdue. Its duration is unlimited.
final class SnapshotStream implements AutoCloseable {
  private final FollowerInfo follower;
  private final int maxInFlight;
  private final Duration timeout;
  private final StreamObserver<InstallSnapshotRequestProto> requests;

  /// Hands the replies from gRPC's threads to the sender. The end of the call is queued as a
  /// supplier that throws.
  private final BlockingQueue<CheckedSupplier<InstallSnapshotResult, IOException>> replies =
      new LinkedBlockingQueue<>();

  private int inFlight;
  private boolean isInstalled;

  SnapshotStream(
      PeerProxyMap<?> clients, FollowerInfo follower, RaftProperties properties, Duration timeout)
      throws IOException {
    this.follower = follower;
    this.maxInFlight = GrpcConfigKeys.Server.installSnapshotRequestElementLimit(properties);
    this.timeout = timeout;
    // Shares Ratis' channel, with its TLS settings, so that a `DeadConnectionPatch` covers both.
    Object stub = RatisField.ASYNC_STUB.get(clients.getProxy(follower.getId()));
    this.requests = ((RaftServerProtocolServiceStub) stub).installSnapshot(new ReplyObserver());
  }

  /// Whether the follower has the snapshot, or has committed the entries that it covers.
  boolean isInstalled() {
    return isInstalled;
  }

  /// Sends a chunk, and waits until there is room for the next. After the last chunk, it waits
  /// until the snapshot is installed.
  void send(InstallSnapshotRequestProto request)
      throws IOException, InterruptedException, TimeoutException {
    boolean isLast = request.getSnapshotChunk().getDone();
    requests.onNext(request);
    inFlight++;
    while (!isInstalled && (isLast || inFlight >= maxInFlight)) {
      InstallSnapshotResult result = nextReply();
      inFlight--;
      isInstalled =
          switch (result) {
            case SUCCESS -> isLast && inFlight == 0;
            case ALREADY_INSTALLED -> true;
            default -> throw new IOException("The follower replied %s.".formatted(result));
          };
    }
  }

  private InstallSnapshotResult nextReply()
      throws IOException, InterruptedException, TimeoutException {
    var reply = replies.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (reply == null) {
      throw new TimeoutException(
          "No chunk was acknowledged for %s ms.".formatted(timeout.toMillis()));
    }
    return reply.get();
  }

  /// Ends the call. Unless the snapshot is installed, it discards the chunks in flight.
  @Override
  public void close() {
    if (isInstalled) {
      requests.onCompleted();
    } else {
      requests.onError(Status.CANCELLED.asException());
    }
  }

  private final class ReplyObserver implements StreamObserver<InstallSnapshotReplyProto> {
    @Override
    public void onNext(InstallSnapshotReplyProto reply) {
      follower.updateLastRpcResponseTime();
      replies.add(reply::getResult);
    }

    @Override
    public void onError(Throwable failure) {
      replies.add(() -> {
        throw new IOException(failure.getMessage(), failure);
      });
    }

    @Override
    public void onCompleted() {
      onError(new IOException("The follower ended the call."));
    }
  }
}
