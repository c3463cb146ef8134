// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import com.google.common.net.InetAddresses;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.ssl.SslHandler;
import io.pawl.app.pipeline.Caller;
import io.pawl.app.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** A non-blocking HTTP/1.1 server. */
public final class HttpServer implements AutoCloseable {
  /** The socket's send buffer. By default, a client that stops reading would pin megabytes. */
  private static final int SEND_BUFFER_BYTES = 1 << 18;

  private static final int MAX_BODY_BYTES = 2 << 20;
  private static final int MAX_LINE_BYTES = 8 << 10;
  private static final int MAX_HEADER_BYTES = 16 << 10;

  private final EventLoopGroup threads;

  private HttpServer(EventLoopGroup threads) {
    this.threads = threads;
  }

  /**
   * The server's TLS configuration.
   *
   * @param context holds this node's certificate, and trusts both clients and members
   * @param members trusts only members
   */
  public record Tls(SSLContext context, Credentials members) {
    private Optional<Caller.Certificate> peer(SSLSession session) {
      return Credentials.peerName(session)
          .map(
              name ->
                  new Caller.Certificate(
                      name.value(),
                      members.trustsPeer(session),
                      Credentials.peerExpiry(session).orElseThrow().toEpochMilli()));
    }
  }

  /**
   * Starts listening on the address.
   *
   * @param tls null to serve without TLS
   * @param router called for each request, because it changes when the node joins a cluster
   * @throws Fault {@code ADDRESS_UNAVAILABLE}
   */
  public static HttpServer start(
      InetSocketAddress address, @Nullable Tls tls, Supplier<Router> router) {
    boolean epoll = Epoll.isAvailable();
    // The other half of the cores is for the log, the store and the garbage collector.
    int loops = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    EventLoopGroup threads =
        new MultiThreadIoEventLoopGroup(
            loops, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    // A handshake takes milliseconds of CPU time, which would stall every open connection.
    ExecutorService handshakes =
        Executors.newFixedThreadPool(loops, task -> new Thread(task, "pawl-handshake"));
    threads.terminationFuture().addListener(terminated -> handshakes.shutdownNow());
    ConnectionLimiter connections = new ConnectionLimiter();
    threads.scheduleWithFixedDelay(
        () -> connections.closeTimedOut(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
    ServerBootstrap server =
        new ServerBootstrap()
            .group(threads)
            .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, 1024)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES)
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(1 << 15, 1 << 16))
            .childHandler(pipeline(tls, handshakes, connections, router));
    try {
      server.bind(address).syncUninterruptibly();
      return new HttpServer(threads);
    } catch (Exception e) {
      // Netty rethrows the checked exception from bind without declaring it.
      threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
      throw new Fault(
          Sentinel.ADDRESS_UNAVAILABLE,
          "Cannot serve HTTP on %s: %s.".formatted(address, e.getMessage()),
          e);
    }
  }

  private static ChannelHandler pipeline(
      @Nullable Tls tls,
      Executor handshakes,
      ConnectionLimiter connections,
      Supplier<Router> router) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        ConnectionLimiter.Tracked tracked = connections.track(channel);
        channel.pipeline().addLast(tracked);
        Supplier<Optional<Caller.Certificate>> certificate = Optional::empty;
        if (tls != null) {
          SSLEngine engine = tls.context().createSSLEngine();
          engine.setUseClientMode(false);
          engine.setWantClientAuth(true);
          channel.pipeline().addLast(new SslHandler(engine, handshakes));
          certificate = () -> tls.peer(engine.getSession());
        }
        String address = InetAddresses.toAddrString(tracked.host());
        channel
            .pipeline()
            .addLast(
                new HttpServerCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, 8 << 10),
                new HttpServerKeepAliveHandler(),
                new TooLarge(
                    () -> router.get().pipeline().rejected(address, Sentinel.VALUE_TOO_LARGE)),
                new HttpObjectAggregator(MAX_BODY_BYTES),
                new HttpConnection(tracked, router, address, certificate));
      }
    };
  }

  /** Adds a problem document to the empty 413 response of {@link HttpObjectAggregator}. */
  private static final class TooLarge extends ChannelOutboundHandlerAdapter {
    private final Runnable audit;

    TooLarge(Runnable audit) {
      this.audit = audit;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
      boolean isEmpty =
          message instanceof FullHttpResponse response
              && response.status().equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)
              && !response.content().isReadable();
      if (isEmpty) {
        audit.run();
      }
      context.write(
          isEmpty
              ? HttpConnection.message(
                  Response.problem(
                      new Fault(Sentinel.VALUE_TOO_LARGE, "The request body exceeds 2 MiB.")))
              : message,
          written);
    }
  }

  @Override
  public void close() {
    threads.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
