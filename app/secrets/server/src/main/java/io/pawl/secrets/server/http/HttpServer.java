// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import com.google.common.base.Suppliers;
import com.google.common.base.Ticker;
import com.google.common.net.InetAddresses;
import com.google.common.util.concurrent.Uninterruptibles;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.support.ResourceStack;
import io.pawl.secrets.server.http.HttpConnection.Transport;
import io.pawl.secrets.server.pipeline.Account;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A non-blocking HTTP/1.1 server. */
public final class HttpServer implements AutoCloseable {
  /** The socket's send buffer. By default, a client that stops reading would pin megabytes. */
  private static final int SEND_BUFFER_BYTES = 1 << 18;

  /**
   * Makes an upload yield its event loop after every read. Other requests need several turns of the
   * loop, and in each turn they wait while the input of every upload is decrypted.
   */
  private static final int READS_PER_TURN = 1;

  /** Event loops get half the cores. The rest are for the log, the store and garbage collection. */
  private static final int LOOPS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  private static final int BACKLOG = 1024;
  private static final int MAX_READ_BYTES = 32 << 10;

  /**
   * How long an event loop runs tasks before it polls its sockets. Busy streams never run out of
   * tasks, and Netty's default would delay every request by a second.
   */
  private static final long TASK_QUANTUM_MILLIS = 10;

  /** How long a shutdown waits for requests. Matches the pipeline's retry deadline. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(10);

  private final EventLoopGroup threads;
  private final ServerBootstrap bootstrap;
  private final HttpConnection.Executors executors;
  private final ConnectionLimiter connections = ConnectionLimiter.forThisProcess();
  private final List<Channel> listeners = new ArrayList<>();

  private HttpServer() {
    boolean epoll = Epoll.isAvailable();
    threads = eventLoops(LOOPS, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    bootstrap =
        socketOptions()
            .group(threads)
            .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
    Workers workers =
        new Workers(
            Runtime.getRuntime().availableProcessors(),
            threads,
            thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId()));
    threads.terminationFuture().addListener(terminated -> workers.close());
    executors = new HttpConnection.Executors(workers, pool("pawl-large-request", threads));
    threads.scheduleWithFixedDelay(
        () -> connections.closeTimedOut(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
  }

  /**
   * The server's TLS configuration.
   *
   * @param server holds the port's certificate, and trusts everyone who may present one to it
   * @param members trusts only members
   */
  public record Tls(Credentials server, Credentials members) {}

  /**
   * Starts listening on the address.
   *
   * @param tls null to serve without TLS
   * @param router called for each request, because it changes when the node joins a cluster
   * @throws Fault {@code ADDRESS_UNAVAILABLE}
   */
  public static HttpServer start(
      InetSocketAddress address, @Nullable Tls tls, Supplier<Router> router) {
    HttpServer server = new HttpServer();
    try {
      server.listen(address, tls, router);
      return server;
    } catch (RuntimeException e) {
      ResourceStack.closeAfter(e, server);
      throw e;
    }
  }

  /**
   * Like {@link #start}, for a further address. All addresses share the server's threads and its
   * limits on connections and memory.
   */
  public void listen(InetSocketAddress address, @Nullable Tls tls, Supplier<Router> router) {
    TlsHandler.Factory tlsHandlers = tls == null ? null : tlsHandlers(tls);
    ServerBootstrap listener = bootstrap.clone().childHandler(pipeline(tlsHandlers, router));
    try {
      listeners.add(listener.bind(address).syncUninterruptibly().channel());
    } catch (Exception e) {
      // Netty rethrows the checked exception from bind without declaring it.
      throw LogError.ADDRESS_UNAVAILABLE.fault(
          e, "Cannot serve HTTP on %s: %s.", address, e.getMessage());
    }
  }

  private static ServerBootstrap socketOptions() {
    return new ServerBootstrap()
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        // Empties the backlog in every turn. By default, the epoll transport accepts only one
        // connection per turn, so that on a busy event loop a new client waits for seconds.
        .option(
            ChannelOption.RECVBUF_ALLOCATOR,
            new ServerChannelRecvByteBufAllocator()
                .respectMaybeMoreData(false)
                .maxMessagesPerRead(BACKLOG))
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES)
        .childOption(
            ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(1 << 15, 1 << 16))
        .childOption(
            ChannelOption.RECVBUF_ALLOCATOR,
            new AdaptiveRecvByteBufAllocator(64, 2048, MAX_READ_BYTES)
                .maxMessagesPerRead(READS_PER_TURN));
  }

  private TlsHandler.Factory tlsHandlers(Tls tls) {
    TlsEngines engines = new TlsEngines(tls.server(), Ticker.systemTicker());
    threads.terminationFuture().addListener(terminated -> engines.close());
    return new TlsHandler.Factory(engines, tls.members(), pool("pawl-handshake", threads), LOOPS);
  }

  /** Returns a pool for work that takes much CPU time. It stops when the event loops do. */
  private static Executor pool(String name, EventLoopGroup loops) {
    ExecutorService pool = Executors.newFixedThreadPool(LOOPS, task -> new Thread(task, name));
    loops.terminationFuture().addListener(terminated -> pool.shutdownNow());
    return pool;
  }

  private static EventLoopGroup eventLoops(int count, IoHandlerFactory io) {
    return new MultiThreadIoEventLoopGroup(count, io) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory factory, Object... args) {
        return new SingleThreadIoEventLoop(
            this,
            executor,
            factory,
            /* maxPendingTasks= */ Integer.MAX_VALUE,
            RejectedExecutionHandlers.reject(),
            TASK_QUANTUM_MILLIS);
      }
    };
  }

  private ChannelHandler pipeline(TlsHandler.@Nullable Factory tls, Supplier<Router> router) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        // A connection that the client has already reset has no address.
        InetSocketAddress remote = channel.remoteAddress();
        String address = remote == null ? "" : InetAddresses.toAddrString(remote.getAddress());
        ConnectionLimiter.Tracked tracked = connections.track(channel, address);
        channel.pipeline().addLast(tracked);
        Transport transport = new Transport(address, Optional::empty, () -> 0);
        if (tls != null) {
          TlsHandler handler = tls.create(channel, Account.anonymous(address));
          channel.pipeline().addLast(handler);
          transport =
              new Transport(address, Suppliers.memoize(handler::certificate), handler::footprint);
        }
        new HttpConnection(channel, tracked, transport, executors, router).serve();
      }
    };
  }

  /** Closes each connection after its next response, so that its client connects anew. */
  public void disableKeepAlive() {
    connections.disableKeepAlive();
  }

  /** Stops listening, and gives the requests in progress up to ten seconds to finish. */
  @Override
  public void close() {
    disableKeepAlive();
    listeners.forEach(listener -> listener.close().syncUninterruptibly());
    long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
    while (!connections.drain(System.nanoTime()) && System.nanoTime() - deadline < 0) {
      Uninterruptibles.sleepUninterruptibly(DRAIN_POLL_INTERVAL);
    }
    threads.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
