// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.peers.IncomingRequest.Sender;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.Handshakes;
import io.pawl.core.internal.protocol.tls.LoopbackHosts;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.FairSet;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.support.WarningLimit;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.netty.bootstrap.ServerBootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufUtil;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInitializer;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.SocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.DefaultFullHttpResponse;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.FullHttpRequest;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.FullHttpResponse;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpMessage;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpObjectAggregator;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpResponseStatus;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpServerCodec;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpUtil;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpVersion;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.QueryStringDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A small HTTP server for JSON requests from members and operators. With TLS, nobody without a
/// certificate from the members' CA completes a handshake, and no thread waits for one. A single
/// Netty thread reads and authenticates the requests, and the [Handler] responds to each on a
/// worker thread.
///
/// It uses the relocated Netty that comes with Ratis, so that it cannot conflict with the
/// application's Netty (ADR 0105).
final class PeerListener implements AutoCloseable {
  /// Limits the connections that have yet to authenticate.
  static final int MAX_ANONYMOUS = 256;

  private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);
  private static final int MAX_BODY_BYTES = 16 << 10;

  private final Optional<Credentials> tls;
  private final Handler handler;
  private final Executor workers;
  private final WarningLimit warnings = new WarningLimit();
  private final ResourceStack resources = new ResourceStack();

  /// The connections that have yet to authenticate, which anyone can open. When the set is full,
  /// adding a connection evicts another, which is then closed.
  private final FairSet<InetAddress, Channel> anonymous = new FairSet<>(MAX_ANONYMOUS);

  /// What a listener serves.
  interface Handler {
    /// Returns a document, or a [Download]. May block, and refuses by throwing.
    Record respond(IncomingRequest request);

    /// The refusal of a request that no route matches.
    Fault unknownRoute();

    /// Passes the name and the value of each header that all responses have.
    void addHeaders(BiConsumer<String, Object> response);
  }

  /// A response that is not JSON.
  record Download(Bytes content) {}

  /// @param tls trusts only members and operators
  /// @param workers runs the handler
  PeerListener(Optional<Credentials> tls, Handler handler, Executor workers) {
    this.tls = tls;
    this.handler = handler;
    this.workers = workers;
  }

  /// Binds the address, and serves it until this listener is closed.
  ///
  /// @throws Fault `ADDRESS_UNAVAILABLE`
  void listen(Address address) {
    EventLoopGroup loop = startLoop();
    Optional<SSLContext> context = tls.map(Credentials::context);
    ChannelInitializer<SocketChannel> pipeline =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            InetAddress source = channel.remoteAddress().getAddress();
            anonymous.add(source, channel).ifPresent(Channel::close);
            channel.closeFuture().addListener(_ -> anonymous.remove(source, channel));
            context.map(PeerListener::requireCertificate).ifPresent(channel.pipeline()::addLast);
            channel
                .pipeline()
                .addLast(
                    new HttpServerCodec(),
                    new Aggregator(address),
                    new Connection(address, source));
          }
        };
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(pipeline)
            .bind(address.socket())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw LogError.ADDRESS_UNAVAILABLE.fault(
          bound.cause(), "Cannot listen on %s: %s.", address, bound.cause());
    }
  }

  /// Starts the event loop, which Netty creates and [#close] ends.
  private EventLoopGroup startLoop() {
    EventLoopGroup loop =
        new NioEventLoopGroup(1, new DefaultThreadFactory(ThreadRole.PEER_LISTENER.prefix()));
    Thread thread = loop.submit(Thread::currentThread).syncUninterruptibly().getNow();
    resources.add(() -> {
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
      Uninterruptibles.joinUninterruptibly(thread);
    });
    return loop;
  }

  private static SslHandler requireCertificate(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return new SslHandler(engine);
  }

  /// Collects the body of a request. No route takes a large body, so an oversized request is
  /// refused like one for an unknown route.
  private final class Aggregator extends HttpObjectAggregator {
    private final Address address;

    Aggregator(Address address) {
      super(MAX_BODY_BYTES);
      this.address = address;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext channel, HttpMessage request) {
      // Called only so that it throws: a sender that fails authentication must get no response.
      authenticate(channel, request, address);
      channel.writeAndFlush(problem(handler.unknownRoute()));
    }
  }

  /// Authenticates each request of one connection, and hands it to a worker.
  private final class Connection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final Address address;
    private final InetAddress source;

    Connection(Address address, InetAddress source) {
      this.address = address;
      this.source = source;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext channel, FullHttpRequest message) {
      checkArgument(message.decoderResult().isSuccess(), "Malformed request.");
      QueryStringDecoder target = new QueryStringDecoder(message.uri());
      IncomingRequest request =
          new IncomingRequest(
              message.method().name(),
              target.path(),
              target.parameters(),
              Optional.ofNullable(message.headers().get("Idempotency-Key")),
              Bytes.wrap(ByteBufUtil.getBytes(message.content())),
              source,
              authenticate(channel, message, address));
      anonymous.remove(source, channel.channel());
      workers.execute(() -> channel.writeAndFlush(respond(request)));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
      Handshakes.refusal(cause)
          .filter(reason -> warnings.permits(source, reason))
          .ifPresent(reason ->
              LOG.warn("A TLS handshake from {} on {} failed: {}.", source, address, reason));
      LOG.debug("Closing the connection from {}.", channel.channel().remoteAddress(), cause);
      channel.close();
    }
  }

  /// Returns the sender, or throws, which closes the connection. It checks every request, because a
  /// certificate can expire or lose its CA after the handshake.
  ///
  /// Without TLS, a web page that a local user opens could send requests to the node. The browser
  /// adds `Origin` to those that could change something. A page can also point its own host name at
  /// the node (DNS rebinding) to read responses, but `Host` then has that name.
  private Optional<Sender> authenticate(
      ChannelHandlerContext channel, HttpMessage message, Address address) {
    checkArgument(!message.headers().contains("Origin"), "Request from a web page.");
    if (tls.isEmpty()) {
      String host = HostAndPort.fromString(message.headers().get("Host", "")).getHost();
      boolean isOwnHost =
          LoopbackHosts.contains(host) || host.equals(address.advertised().getHost());
      checkArgument(isOwnHost, "Request from a web page.");
      return Optional.empty();
    }
    SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
    checkArgument(tls.get().trustsPeer(session), "The certificate is no longer trusted.");
    NodeName name = Credentials.peerName(session).orElseThrow();
    return Optional.of(new Sender(name, Credentials.isPeerClientOnly(session)));
  }

  private FullHttpResponse respond(IncomingRequest request) {
    try {
      Record body = handler.respond(request);
      return body instanceof Download(Bytes content)
          ? response(200, "application/octet-stream", content)
          : response(200, "application/json", Bytes.utf8(Json.write(body)));
    } catch (RuntimeException e) {
      return problem(Failures.faultOf(e));
    }
  }

  private FullHttpResponse problem(Fault refusal) {
    Problem problem = Problem.of(refusal);
    return response(problem.status(), Problem.MEDIA_TYPE, Bytes.utf8(Json.write(problem)));
  }

  private FullHttpResponse response(int status, String type, Bytes body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            Unpooled.wrappedBuffer(body.toArray()));
    response.headers().set("Content-Type", type);
    handler.addHeaders(response.headers()::set);
    HttpUtil.setContentLength(response, body.length());
    return response;
  }

  @Override
  public void close() {
    resources.close();
  }
}
