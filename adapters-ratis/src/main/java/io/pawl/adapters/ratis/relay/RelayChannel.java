// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import com.google.common.base.Stopwatch;
import io.pawl.adapters.ratis.timing.Timeouts;
import io.pawl.adapters.ratis.transport.MessageLimits;
import io.pawl.adapters.ratis.transport.NetworkThreads;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.Timers;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/// A connection to one leader. Setting up a gRPC call costs more than the request that it carries,
/// so a call can stay open for the next one. A call has at most one request in flight, so a
/// response always belongs to the last request. Thread-safe.
final class RelayChannel implements AutoCloseable {
  private final RaftMember leader;
  private final ManagedChannel channel;
  private final Stopwatch age = Stopwatch.createStarted();

  /// For each method, at most one open call that is waiting for a request.
  private final Map<MethodDescriptor<Bytes, Bytes>, RelayCall> idleCalls =
      new ConcurrentHashMap<>();

  /// @param tls null disables TLS
  RelayChannel(RaftMember leader, @Nullable SslContext tls, NetworkThreads threads) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(leader.address())
            // Members connect directly, even if the JVM has been given a proxy.
            .proxyDetector(_ -> null)
            .maxInboundMessageSize(MessageLimits.MAX_MESSAGE_BYTES)
            // A fixed window, because gRPC tunes an adaptive one with extra pings.
            .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
            .disableRetry()
            .directExecutor();
    threads.configure(builder);
    this.leader = leader;
    this.channel = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
  }

  RaftMember leader() {
    return leader;
  }

  /// Whether the connection is still being set up, and has time left for that.
  boolean isConnecting() {
    return channel.getState(/* requestConnection= */ false) == ConnectivityState.CONNECTING
        && age.elapsed().compareTo(Timeouts.CONNECT) < 0;
  }

  /// Sends a request once. The future fails if no response arrives within [Timeouts#RELAY].
  CompletableFuture<Bytes> send(MethodDescriptor<Bytes, Bytes> method, Bytes request) {
    RelayCall call = acquire(method);
    return Timers.orTimeout(call.send(request), Timeouts.RELAY.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, failure) -> {
          if (failure == null) {
            release(method, call);
          } else {
            // A late response must not be mistaken for that of the next request.
            call.cancel();
          }
        });
  }

  private RelayCall acquire(MethodDescriptor<Bytes, Bytes> method) {
    RelayCall call = idleCalls.remove(method);
    return call != null && call.isOpen()
        ? call
        : RelayCall.start(channel.newCall(method, CallOptions.DEFAULT));
  }

  /// Keeps a call for the next request, unless another is already kept.
  private void release(MethodDescriptor<Bytes, Bytes> method, RelayCall call) {
    if (idleCalls.putIfAbsent(method, call) != null) {
      call.cancel();
    } else if (channel.isShutdown()) {
      // close() may have missed this call, which would keep the connection open.
      cancelIdle(method);
    }
  }

  private void cancelIdle(MethodDescriptor<Bytes, Bytes> method) {
    RelayCall call = idleCalls.remove(method);
    if (call != null) {
      call.cancel();
    }
  }

  /// Disconnects once the requests in flight have completed or timed out. Does not block.
  @Override
  public void close() {
    channel.shutdown();
    idleCalls.keySet().forEach(this::cancelIdle);
  }

  /// A gRPC stream that carries one request at a time. It belongs to one request, from `acquire`
  /// until it is released or cancelled.
  private static final class RelayCall extends ClientCall.Listener<Bytes> {
    private final ClientCall<Bytes, Bytes> call;

    /// The response to the next request. Created in advance, so that it also records a call that
    /// ends while idle.
    private volatile CompletableFuture<Bytes> nextResponse = new CompletableFuture<>();

    private RelayCall(ClientCall<Bytes, Bytes> call) {
      this.call = call;
    }

    static RelayCall start(ClientCall<Bytes, Bytes> call) {
      RelayCall started = new RelayCall(call);
      call.start(started, new Metadata());
      call.request(1);
      return started;
    }

    boolean isOpen() {
      return !nextResponse.isDone();
    }

    CompletableFuture<Bytes> send(Bytes request) {
      CompletableFuture<Bytes> response = nextResponse;
      call.sendMessage(request);
      return response;
    }

    void cancel() {
      call.cancel("The call is no longer needed.", null);
    }

    @Override
    public void onMessage(Bytes message) {
      CompletableFuture<Bytes> response = nextResponse;
      nextResponse = new CompletableFuture<>();
      call.request(1);
      response.complete(message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      nextResponse.completeExceptionally(status.asException());
    }
  }
}
