// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.util.Objects.requireNonNull;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.Future;
import io.pawl.secrets.server.http.ConnectionLimiter.Phase;
import io.pawl.secrets.server.http.ConnectionLimiter.Tracked;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Caller.Certificate;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.pipeline.Pipeline;
import io.pawl.secrets.server.state.token.Token;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
  private static final long MAX_SMALL_REQUEST_BYTES = 256 << 10;

  private final Channel channel;
  private final Tracked tracked;
  private final Transport transport;
  private final Executors executors;
  private final Supplier<Router> router;
  private final RequestDecoder decoder = new RequestDecoder();

  private @Nullable Exchange exchange;
  private boolean isThrottled;

  private @Nullable Unidentified unidentified;

  /** Whether the unidentified request has no body, and so has been read completely. */
  private boolean hasUnidentifiedEnded;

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

  /**
   * Where the steps of requests run. None runs on the event loop, because any may read the store.
   *
   * @param large for large requests, which would delay many small ones
   */
  record Executors(Executor small, Executor large) {}

  /** A request whose account is being looked up. */
  private record Unidentified(HttpRequest head, CompletableFuture<Account> lookup) {}

  HttpConnection(
      Channel channel,
      Tracked tracked,
      Transport transport,
      Executors executors,
      Supplier<Router> router) {
    this.channel = channel;
    this.tracked = tracked;
    this.transport = transport;
    this.executors = executors;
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
      identify(head);
    } else if (unidentified != null) {
      hasUnidentifiedEnded = true;
    } else {
      deliver(part);
    }
  }

  /** Finds out whom to charge for a request. If that needs the store, its body has to wait. */
  private void identify(HttpRequest head) {
    Caller caller =
        new Caller(
            transport.address(),
            transport.certificate().get(),
            Call.presentedToken(head.headers()).map(Token::digestOf));
    Pipeline pipeline = router.get().pipeline();
    Optional<Account> known = pipeline.knownAccountOf(caller);
    if (known.isPresent()) {
      begin(head, caller, known.get());
      return;
    }
    CompletableFuture<Account> lookup =
        CompletableFuture.supplyAsync(() -> pipeline.accountOf(caller), executors.small());
    unidentified = new Unidentified(head, lookup);
    hasUnidentifiedEnded = false;
    decoder.hold();
    lookup
        .thenAcceptAsync(account -> identified(head, caller, account), channel.eventLoop())
        .exceptionally(
            failure -> {
              channel.close();
              return null;
            });
  }

  private void identified(HttpRequest head, Caller caller, Account account) {
    unidentified = null;
    if (channel.isOpen()) {
      begin(head, caller, account);
      if (hasUnidentifiedEnded) {
        deliver(LastHttpContent.EMPTY_LAST_CONTENT);
      }
      continueDecoding(decoder::release);
    }
  }

  private void begin(HttpRequest head, Caller caller, Account account) {
    exchange = new Exchange(this, channel, router, head, caller, tracked.beginRequest(account));
    deliver(head);
  }

  private void deliver(HttpObject part) {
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

  /** Selects where the next step of a request runs. Any thread may call this. */
  Executor executorFor(Lease lease) {
    return lease.bytes() > MAX_SMALL_REQUEST_BYTES ? executors.large() : executors.small();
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
    continueDecoding(decoder::nextRequest);
  }

  private void continueDecoding(Runnable unblock) {
    if (channel.isOpen()) {
      try {
        unblock.run();
        decoder.decodeBacklog(channel.pipeline().context(decoder));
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
    long headBytes =
        unidentified == null
            ? 0
            : RequestDecoder.footprintOf(unidentified.head(), decoder.maxHeadBytes());
    if (tracked.tryHoldInput(headBytes + decoder.footprint() + transport.footprint().getAsLong())) {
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
    if (unidentified != null) {
      // The head is no longer charged, so the workers' queue must not keep it alive.
      unidentified.lookup().cancel(false);
      unidentified = null;
    }
  }

  /** Closes the connection, typically because the client has left or does not speak HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
