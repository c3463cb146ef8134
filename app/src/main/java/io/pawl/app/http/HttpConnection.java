// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Suppliers;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.pawl.app.http.ConnectionLimiter.Tracked;
import io.pawl.app.pipeline.Caller;
import io.pawl.app.pipeline.Caller.Certificate;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Serves the requests of one connection in order, even if the client pipelines them. */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
  private final Tracked tracked;
  private final Supplier<Router> router;
  private final String address;
  private final Supplier<Optional<Certificate>> certificate;

  /** The requests behind the one that is being served. */
  private final Deque<Supplier<CompletableFuture<Response>>> waiting = new ArrayDeque<>();

  private boolean isServing;

  /**
   * @param certificate first called after the TLS handshake
   */
  HttpConnection(
      Tracked tracked,
      Supplier<Router> router,
      String address,
      Supplier<Optional<Certificate>> certificate) {
    this.tracked = tracked;
    this.router = router;
    this.address = address;
    this.certificate = Suppliers.memoize(certificate::get);
  }

  /** Stops reading until the response is written, which bounds the memory of a connection. */
  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    context.channel().config().setAutoRead(false);
    if (request.decoderResult().isFailure()) {
      // Netty delivers what it could read, which may be half a value without its conditions.
      router.get().pipeline().rejected(address, Sentinel.INPUT_MALFORMED);
      waiting.add(HttpConnection::malformed);
    } else {
      Bytes body = Bytes.wrap(ByteBufUtil.getBytes(request.content()));
      Call call = new Call(request.method().name(), request.uri(), request.headers(), body);
      Caller caller = new Caller(address, certificate.get(), call.token().map(Token::digestOf));
      waiting.add(() -> router.get().serve(call, caller, context.executor()));
    }
    if (!isServing) {
      serveNext(context);
    }
  }

  private static CompletableFuture<Response> malformed() {
    Fault fault =
        new Fault(
            Sentinel.INPUT_MALFORMED,
            "The request is not valid HTTP/1.1, or its headers are too long.");
    return completedFuture(Response.problem(fault).with("connection", "close"));
  }

  private void serveNext(ChannelHandlerContext context) {
    isServing = true;
    tracked.processing();
    whenReady(context, waiting.remove().get(), response -> write(context, response));
  }

  private void write(ChannelHandlerContext context, Response response) {
    if (response.chunks().isPresent()) {
      HttpResponse head =
          new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, response.headers());
      HttpUtil.setTransferEncodingChunked(head, true);
      context.writeAndFlush(head);
      stream(context, response.chunks().get());
      return;
    }
    if (certificate.get().filter(HttpConnection::hasExpired).isPresent()) {
      // A client with a renewed certificate needs a new handshake to present it.
      response.with("connection", "close");
    }
    tracked.writing(response.body().length());
    context.writeAndFlush(message(response)).addListener(written -> written(context));
  }

  private static boolean hasExpired(Certificate certificate) {
    return certificate.expiresAt() <= System.currentTimeMillis();
  }

  private void stream(ChannelHandlerContext context, Supplier<CompletableFuture<Bytes>> chunks) {
    if (!context.channel().isActive()) {
      return;
    }
    tracked.streaming();
    whenReady(
        context,
        chunks.get(),
        chunk -> {
          tracked.writing(chunk.length());
          context
              .writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk.toArray())))
              .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
              .addListener(written -> stream(context, chunks));
        });
  }

  /** Continues on the event loop, or closes the connection if the future fails. */
  private static <T> void whenReady(
      ChannelHandlerContext context, CompletableFuture<T> future, Consumer<T> action) {
    future
        .thenAccept(
            value -> {
              if (context.executor().inEventLoop()) {
                action.accept(value);
              } else {
                context.executor().execute(() -> action.accept(value));
              }
            })
        .exceptionally(
            failure -> {
              context.close();
              return null;
            });
  }

  static FullHttpResponse message(Response response) {
    FullHttpResponse message =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(response.status()),
            Unpooled.wrappedBuffer(response.body().toArray()),
            response.headers(),
            EmptyHttpHeaders.INSTANCE);
    if (response.status() != HttpResponseStatus.NO_CONTENT.code()) {
      HttpUtil.setContentLength(message, response.body().length());
    }
    return message;
  }

  private void written(ChannelHandlerContext context) {
    tracked.idle();
    isServing = false;
    if (!context.channel().isActive()) {
      waiting.clear();
    } else if (waiting.isEmpty()) {
      context.channel().config().setAutoRead(true);
    } else {
      // As a new task: a long run of pipelined requests must not grow the stack.
      isServing = true;
      tracked.processing();
      context.executor().execute(() -> serveNext(context));
    }
  }

  /** The client has disconnected, or does not speak HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
