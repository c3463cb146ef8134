// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.transport.NetworkThreads;
import io.pawl.ports.testkit.Deadline;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.internal.SerializingExecutor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class NetworkThreadsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final Logger grpcLog = Logger.getLogger(SerializingExecutor.class.getName());
  private final List<Throwable> logged = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> isHandling = new CompletableFuture<>();
  private final CompletableFuture<Boolean> mayReturn = new CompletableFuture<>();

  @Test
  void a_handler_that_outlives_the_event_loops_logs_no_error() throws Exception {
    ExecutorService handlers = Executors.newSingleThreadExecutor();
    try (NetworkThreads threads = new NetworkThreads()) {
      NettyServerBuilder builder =
          NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0));
      threads.configure(builder);
      Server server = builder.executor(handlers).addService(new SlowFollower()).build().start();
      NettyChannelBuilder client =
          NettyChannelBuilder.forAddress(new InetSocketAddress(LOOPBACK, server.getPort()));
      threads.configure(client);
      ManagedChannel channel = client.usePlaintext().build();
      appendEntries(channel);
      Deadline.join(isHandling);
      channel.shutdownNow();
      server.shutdownNow();
    }
    recordErrors();

    mayReturn.complete(true);
    handlers.shutdown();

    Deadline.await(handlers::isTerminated);
    assertThat(logged).isEmpty();
  }

  private static void appendEntries(ManagedChannel channel) {
    ClientCall<AppendEntriesRequestProto, AppendEntriesReplyProto> call =
        channel.newCall(
            RaftServerProtocolServiceGrpc.getAppendEntriesMethod(), CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    call.sendMessage(AppendEntriesRequestProto.getDefaultInstance());
  }

  private void recordErrors() {
    grpcLog.setLevel(Level.SEVERE);
    grpcLog.setFilter(record -> {
      logged.add(record.getThrown());
      return false;
    });
  }

  @AfterEach
  void restoreTheLog() {
    grpcLog.setLevel(null);
    grpcLog.setFilter(null);
  }

  private final class SlowFollower
      extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase
      implements StreamObserver<AppendEntriesRequestProto> {
    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> replies) {
      return this;
    }

    @Override
    public void onNext(AppendEntriesRequestProto request) {
      isHandling.complete(true);
      Deadline.join(mayReturn);
    }

    @Override
    public void onError(Throwable canceled) {}

    @Override
    public void onCompleted() {}
  }
}
