// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.transport;

import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.internal.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.internal.SharedResourceHolder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.NettyUtils;

/// The threads that serve all connections of one member: event loops for I/O, and a pool for the
/// calls that block.
///
/// By default, gRPC shares its event loops across the JVM, and never stops them once a server has
/// failed to start. Ratis' own settings would create a separate group for each direction, and those
/// take two seconds to shut down.
public final class NetworkThreads implements AutoCloseable {
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;

  /// Created on first use, because a standalone member has no connections.
  private final MemoizedSupplier<EventLoopGroup> eventLoops =
      MemoizedSupplier.valueOf(NetworkThreads::newEventLoops);

  /// gRPC's own pool for callbacks, which it shuts down when no channel uses it. This reference
  /// runs no task. It only keeps the pool alive while a channel is being replaced.
  private final Executor retainedGrpcPool =
      SharedResourceHolder.get(GrpcUtil.SHARED_CHANNEL_EXECUTOR);

  private final ThreadOwner owner = new ThreadOwner();
  private final Executor blockingCalls = owner.pool(ThreadRole.MEMBER_CALL, ThreadOwner.UNLIMITED);

  /// One loop per two cores, and at most four, since a member has few connections.
  private static EventLoopGroup newEventLoops() {
    int size = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);
    ThreadFactory threads =
        new DefaultThreadFactory(ThreadRole.MEMBER_IO.prefix(), /* daemon= */ true);
    return Epoll.isAvailable()
        ? new EpollEventLoopGroup(size, threads)
        : new NioEventLoopGroup(size, threads);
  }

  public EventLoopGroup eventLoops() {
    return eventLoops.get();
  }

  /// Runs the incoming calls that may block.
  public Executor blockingCalls() {
    return blockingCalls;
  }

  /// Makes a server use these event loops.
  public void configure(NettyServerBuilder server) {
    server
        .channelType(NettyUtils.getServerChannelClass(eventLoops()))
        .bossEventLoopGroup(eventLoops())
        .workerEventLoopGroup(eventLoops())
        .intercept(new QuietShutdown());
  }

  /// Makes an outgoing connection use these event loops.
  public void configure(NettyChannelBuilder channel) {
    channel
        .channelType(NettyUtils.getSocketChannelClass(eventLoops()))
        .eventLoopGroup(eventLoops());
  }

  /// Closes any connection that is still open. Must be called only once.
  @Override
  public void close() {
    if (eventLoops.isInitialized()) {
      eventLoops()
          .shutdownGracefully(/* quietPeriod= */ 0, SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .awaitUninterruptibly(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
    owner.close();
    SharedResourceHolder.release(GrpcUtil.SHARED_CHANNEL_EXECUTOR, retainedGrpcPool);
  }

  /// Suppresses a harmless error at shutdown. A call's handler may still be running when the event
  /// loops stop. Whatever it then asks of its connection is rejected, which gRPC would log as a
  /// severe error.
  private final class QuietShutdown implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
        @Override
        public void onMessage(Q message) {
          runUnlessStopped(() -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
          runUnlessStopped(super::onHalfClose);
        }
      };
    }

    private void runUnlessStopped(Runnable handler) {
      try {
        handler.run();
      } catch (RejectedExecutionException e) {
        if (!eventLoops().isShuttingDown()) {
          throw e;
        }
      }
    }
  }
}
