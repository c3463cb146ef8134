// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.transport;

import io.pawl.ports.support.FairSet;
import io.pawl.ports.support.WarningLimit;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPipeline;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Server-side TLS that closes a connection when data arrives after the peer's certificate has
/// expired, limits unfinished handshakes, and logs why they fail.
///
/// TLS checks a certificate only during a full handshake, and an AppendEntries stream lasts for a
/// whole term. Rejecting calls in a gRPC interceptor is not enough: Ratis would keep the
/// connection, so the peer would never present its renewed certificate.
public final class ExpiringTls implements InternalProtocolNegotiator.ProtocolNegotiator {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiringTls.class);
  private static final int MAX_HANDSHAKES = 256;

  private final InternalProtocolNegotiator.ProtocolNegotiator tls;
  private final InstantSource clock;

  /// Limits the warnings, because anyone could flood the log with failed handshakes.
  private final WarningLimit warnings = new WarningLimit();

  /// Limits the unfinished handshakes, because anyone can start one and make it buffer tens of
  /// kilobytes. At the limit, the oldest handshake of the address that has the most is closed.
  private final FairSet<InetAddress, Channel> handshakes = new FairSet<>(MAX_HANDSHAKES);

  public ExpiringTls(SslContext context, InstantSource clock) {
    this.tls = InternalProtocolNegotiators.serverTls(context);
    this.clock = clock;
  }

  @Override
  public AsciiString scheme() {
    return tls.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new ConnectionSetup(grpc);
  }

  private static InetAddress sourceOf(Channel channel) {
    return ((InetSocketAddress) channel.remoteAddress()).getAddress();
  }

  private void logIfRefused(InetAddress peer, @Nullable Throwable failure) {
    if (failure instanceof SSLHandshakeException && warnings.permits(peer, failure.toString())) {
      LOG.warn("A TLS handshake from {} on the member port failed: {}", peer, failure.getMessage());
    }
  }

  @Override
  public void close() {
    tls.close();
  }

  /// The first handler of a new connection. It adds gRPC's TLS handler and an [ExpiryCheck] to the
  /// pipeline, and then removes itself.
  private final class ConnectionSetup extends ChannelInboundHandlerAdapter {
    private final GrpcHttp2ConnectionHandler grpc;

    ConnectionSetup(GrpcHttp2ConnectionHandler grpc) {
      this.grpc = grpc;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      context.pipeline().addAfter(context.name(), null, tls.newHandler(grpc));
      Channel channel = context.channel();
      InetAddress source = sourceOf(channel);
      Optional<Channel> evicted = handshakes.add(source, channel);
      evicted.ifPresent(Channel::close);
      channel.closeFuture().addListener(_ -> handshakes.remove(source, channel));
    }

    // gRPC has installed its TLS handler by the time the first bytes arrive.
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ChannelPipeline pipeline = context.pipeline();
      SslHandler sslHandler = pipeline.get(SslHandler.class);
      pipeline.addAfter(
          pipeline.context(sslHandler).name(), null, new ExpiryCheck(sslHandler.engine()));
      InetAddress peer = sourceOf(context.channel());
      sslHandler.handshakeFuture().addListener(done -> logIfRefused(peer, done.cause()));
      pipeline.remove(this);
      context.fireChannelRead(message);
    }
  }

  /// Closes a connection whose certificate has expired. It sits behind the TLS handler, so the
  /// first data that it receives also shows that the handshake has finished.
  private final class ExpiryCheck extends ChannelInboundHandlerAdapter {
    private final SSLEngine engine;
    private @Nullable Instant expiry;

    ExpiryCheck(SSLEngine engine) {
      this.engine = engine;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (expiry == null) {
        expiry = earliestExpiry();
        handshakes.remove(sourceOf(context.channel()), context.channel());
      }
      if (!clock.instant().isAfter(expiry)) {
        context.fireChannelRead(message);
        return;
      }
      ReferenceCountUtil.release(message);
      if (warnings.permits(sourceOf(context.channel()), expiry)) {
        LOG.warn(
            "Closing the connection from {}: its certificate expired at {}. Renew it.",
            context.channel().remoteAddress(),
            expiry);
      }
      context.close();
    }

    private Instant earliestExpiry() {
      try {
        return Arrays.stream(engine.getSession().getPeerCertificates())
            .map(certificate -> ((X509Certificate) certificate).getNotAfter().toInstant())
            .min(Comparator.naturalOrder())
            .orElseThrow();
      } catch (SSLPeerUnverifiedException e) {
        throw new IllegalStateException("The handshake completed without a client certificate.", e);
      }
    }
  }
}
