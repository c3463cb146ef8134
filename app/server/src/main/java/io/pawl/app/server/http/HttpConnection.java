// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http;

import static java.util.Objects.requireNonNull;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.util.concurrent.Future;
import io.pawl.app.server.http.ConnectionLimiter.Phase;
import io.pawl.app.server.http.ConnectionLimiter.Tracked;
import io.pawl.app.server.pipeline.Caller;
import io.pawl.app.server.pipeline.Caller.Certificate;
import io.pawl.app.server.pipeline.MemoryBudget.Lease;
import io.pawl.app.server.state.token.Token;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of one connection in order, even if the client pipelines them, and decides
 * when to read from it. Confined to the connection's event loop.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
  private static final long MAX_EVENT_LOOP_BYTES = 256 << 10;

  private final Channel channel;
  private final Tracked tracked;
  private final Transport transport;
  private final Executor largeRequests;
  private final Supplier<Router> router;
  private final RequestDecoder decoder = new RequestDecoder();

  private @Nullable Exchange exchange;
  private boolean isThrottled;

  /** Completes when the latest refusal permits a retry. */
  private @Nullable Future<?> backoff;

  /**
   * What the layers below HTTP know about a connection.
   *
   * @param address the client's IP address
   * @param certificate first called after the TLS handshake
   * @param footprint the memory in which they hold input
   */
  record Transport(
      String address, Supplier<Optional<Certificate>> certificate, LongSupplier footprint) {}

  HttpConnection(
      Channel channel,
      Tracked tracked,
      Transport transport,
      Executor largeRequests,
      Supplier<Router> router) {
    this.channel = channel;
    this.tracked = tracked;
    this.transport = transport;
    this.largeRequests = largeRequests;
    this.router = router;
  }

  /** Adds the handlers that serve HTTP to the end of the channel's pipeline. */
  void serve() {
    channel.pipeline().addLast(decoder, new HttpResponseEncoder(), this);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (!channel.isOpen()) {
      return;
    }
    tracked.decoded();
    if (part instanceof HttpRequest head) {
      exchange = newExchange(head);
    }
    Exchange current = requireNonNull(exchange);
    if (part.decoderResult().isFailure()) {
      // Refuse a partly decoded request, which may be half a value without its conditions.
      current.refuseMalformed();
    } else if (part instanceof HttpContent content) {
      current.receive(content);
    } else {
      current.admit(decoder.maxHeadBytes());
    }
  }

  private Exchange newExchange(HttpRequest head) {
    Caller caller =
        new Caller(
            transport.address(),
            transport.certificate().get(),
            Call.presentedToken(head.headers()).map(Token::digestOf));
    Lease lease = tracked.beginRequest(router.get().pipeline().accountOf(caller));
    return new Exchange(this, channel, router, head, caller, lease);
  }

  /**
   * Selects where the next step of a request runs. Large requests leave the event loop, because
   * they would delay all its other connections. Any thread may call this.
   */
  Executor executorFor(Lease lease) {
    return lease.bytes() > MAX_EVENT_LOOP_BYTES ? largeRequests : channel.eventLoop();
  }

  boolean mayKeepAlive() {
    return tracked.mayKeepAlive();
  }

  void enter(Phase phase) {
    tracked.enter(phase);
  }

  /**
   * Sends a refusal that asks the client to back off. If the previous one's time has not passed,
   * this one waits for it without reading, so that a client that ignores refusals costs next to
   * nothing. Only refusals wait, because on a proxy's connection the next request is someone
   * else's.
   */
  void pace(long backoffSeconds, Runnable refusal) {
    Future<?> previous = backoff;
    isThrottled = previous != null && !previous.isDone();
    regulate();
    if (previous != null && isThrottled) {
      previous.addListener(elapsed -> pace(backoffSeconds, refusal));
    } else if (channel.isOpen()) {
      backoff = channel.eventLoop().schedule(() -> {}, backoffSeconds, TimeUnit.SECONDS);
      refusal.run();
    }
  }

  /** Moves on to the next request, once this one has been read and its response written. */
  void exchangeCompleted() {
    exchange = null;
    tracked.enter(Phase.IDLE);
    if (decoder.hasBacklog()) {
      // Unlike an ordinary task, a scheduled one lets the event loop serve other sockets first.
      channel.eventLoop().schedule(this::readNext, 0, TimeUnit.SECONDS);
    } else {
      channel.eventLoop().execute(this::readNext);
    }
  }

  private void readNext() {
    if (channel.isOpen()) {
      try {
        decoder.resume(channel.pipeline().context(decoder));
        regulate();
      } catch (Exception e) {
        channel.pipeline().fireExceptionCaught(e);
      }
    }
  }

  /**
   * Charges for buffered input, and stops reading while more would only pile up. Otherwise reading
   * continues during a request, which is how a disconnect is noticed.
   */
  private void regulate() {
    if (!channel.isOpen()) {
      return;
    }
    if (tracked.tryHoldInput(decoder.footprint() + transport.footprint().getAsLong())) {
      channel.config().setAutoRead(!isThrottled && !decoder.hasBacklog() && channel.isWritable());
    } else {
      channel.close();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    regulate();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    regulate();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (exchange != null) {
      exchange.abandon();
    }
  }

  /** Closes the connection, typically because the client has left or does not speak HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
