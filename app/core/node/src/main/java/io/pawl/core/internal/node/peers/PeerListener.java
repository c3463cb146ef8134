// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.Handshakes;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.FairSet;
import io.pawl.ports.support.WarningLimit;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

/**
 * A small HTTP server for JSON requests from members. With TLS, nobody else completes a handshake,
 * and no thread waits for one.
 *
 * <p>It uses the relocated Netty that comes with Ratis, so that it cannot conflict with the
 * application's Netty (ADR 0105).
 */
final class PeerListener implements AutoCloseable {
  static final int MAX_ANONYMOUS = 256;

  private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);
  private static final int MAX_BODY_BYTES = 16 << 10;

  private final Optional<Credentials> tls;
  private final Function<Request, Record> responder;
  private final Executor workers;
  private final WarningLimit warnings = new WarningLimit();
  private final EventLoopGroup loop =
      new NioEventLoopGroup(1, new DefaultThreadFactory("pawl-peer-listener"));
  private final Thread loopThread =
      loop.submit(Thread::currentThread).syncUninterruptibly().getNow();

  /** The connections that have yet to authenticate, which anyone can open. */
  private final FairSet<InetAddress, Channel> anonymous = new FairSet<>(MAX_ANONYMOUS);

  /**
   * A request from a member.
   *
   * @param sender the name in its certificate; empty without TLS
   */
  record Request(
      String method,
      String path,
      Map<String, List<String>> query,
      Bytes body,
      Optional<NodeName> sender)
      implements HttpInput {
    @Override
    public List<String> parameters(String name) {
      return query.getOrDefault(name, List.of());
    }

    @Override
    public <T extends Record> T json(Class<T> type) {
      return Json.read(body.toArray(), type);
    }

    void requireFrom(NodeName node) {
      if (!sender.orElse(node).equals(node)) {
        throw RequestError.NOT_PERMITTED.fault(
            "This takes the member certificate of %s.", node.value());
      }
    }
  }

  /**
   * @param tls trusts only members
   * @param responder may block, and refuses by throwing
   * @param workers runs the responder
   */
  PeerListener(Optional<Credentials> tls, Function<Request, Record> responder, Executor workers) {
    this.tls = tls;
    this.responder = responder;
    this.workers = workers;
  }

  void listen(Address address) {
    Optional<SSLContext> context = tls.map(Credentials::context);
    ChannelInitializer<SocketChannel> pipeline =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            InetAddress source = channel.remoteAddress().getAddress();
            anonymous.add(source, channel).ifPresent(Channel::close);
            channel.closeFuture().addListener(closed -> anonymous.remove(source, channel));
            context.map(PeerListener::requireCertificate).ifPresent(channel.pipeline()::addLast);
            channel
                .pipeline()
                .addLast(
                    new HttpServerCodec(),
                    new HttpObjectAggregator(MAX_BODY_BYTES),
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

  private static SslHandler requireCertificate(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return new SslHandler(engine);
  }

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
      Request request =
          new Request(
              message.method().name(),
              target.path(),
              target.parameters(),
              Bytes.wrap(ByteBufUtil.getBytes(message.content())),
              authenticate(channel, message));
      anonymous.remove(source, channel.channel());
      workers.execute(() -> channel.writeAndFlush(respond(request)));
    }

    /**
     * Checks every request, because a certificate can expire or lose its CA after the handshake.
     */
    private Optional<NodeName> authenticate(
        ChannelHandlerContext channel, FullHttpRequest message) {
      if (tls.isEmpty()) {
        String host = HostAndPort.fromString(message.headers().get("Host", "")).getHost();
        boolean isOwnHost =
            Credentials.isLoopback(host) || host.equals(address.advertised().getHost());
        checkArgument(
            isOwnHost && !message.headers().contains("Origin"), "Request from a web page.");
        return Optional.empty();
      }
      SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
      checkArgument(tls.get().trustsPeer(session), "The certificate is no longer trusted.");
      return Optional.of(Credentials.peerName(session).orElseThrow());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
      Handshakes.refusal(cause)
          .filter(reason -> warnings.permits(source, reason))
          .ifPresent(
              reason ->
                  LOG.warn("A TLS handshake from {} on {} failed: {}.", source, address, reason));
      LOG.debug("Closing the connection from {}.", channel.channel().remoteAddress(), cause);
      var unused = channel.close();
    }
  }

  private FullHttpResponse respond(Request request) {
    try {
      return json(200, responder.apply(request));
    } catch (RuntimeException e) {
      Problem problem = Problem.of(Failures.faultOf(e));
      return json(problem.status(), problem);
    }
  }

  private static FullHttpResponse json(int status, Record body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            Unpooled.copiedBuffer(Json.write(body), UTF_8));
    HttpUtil.setContentLength(response, response.content().readableBytes());
    return response;
  }

  @Override
  public void close() {
    var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    Uninterruptibles.joinUninterruptibly(loopThread);
  }
}
