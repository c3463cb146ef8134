// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.ConnectionLimiter.Phase;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response. Its lease is held from the head of the request until the response
 * has been written or, if the client disconnects, until the pipeline has stopped working on it.
 *
 * <p>A request that is refused early is still read to its end. Closing a socket with unread input
 * resets the connection, and the client would never see the refusal. Confined to the event loop.
 */
final class Exchange {

  /** The memory for the decoded head of a small request. */
  private static final long SMALL_HEAD_BYTES = 4 << 10;

  private final HttpConnection connection;
  private final Channel channel;
  private final Supplier<Router> router;
  private final Caller caller;
  private final Lease lease;
  private final boolean omitsResponseBody;

  /** Null once the request has been refused or handed to the pipeline. */
  private @Nullable Incoming incoming;

  private boolean keepsAlive;
  private boolean isRead;
  private boolean isWritten;

  private record Incoming(HttpRequest head, RequestBody body) {}

  Exchange(
      HttpConnection connection,
      Channel channel,
      Supplier<Router> router,
      HttpRequest head,
      Caller caller,
      Lease lease) {
    this.connection = connection;
    this.channel = channel;
    this.router = router;
    this.caller = caller;
    this.lease = lease;
    this.omitsResponseBody = head.method().equals(HttpMethod.HEAD);
    this.incoming = new Incoming(head, new RequestBody(lease));
    this.keepsAlive = HttpUtil.isKeepAlive(head);
  }

  /** Reserves memory for the request and the body that it announces, or refuses it. */
  void admit(int headBytes) {
    Incoming request = requireNonNull(incoming);
    HttpRequest head = request.head();
    boolean awaitsContinue = HttpUtil.is100ContinueExpected(head);
    try {
      reserveHead(head, headBytes);
      request.body().ensureCapacity(HttpUtil.getContentLength(head, 0L));
    } catch (Fault refusal) {
      // Disable keep-alive if the client awaits 100 Continue: it may or may not send the body now.
      keepsAlive &= !awaitsContinue;
      refuse(head, refusal);
      return;
    }
    if (awaitsContinue) {
      channel.writeAndFlush(
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  /**
   * Reserves memory for the head. A small request without a body is admitted even over budget, so
   * that nobody can make a health probe fail. A connection carries only one at a time.
   */
  private void reserveHead(HttpRequest head, int headBytes) {
    long decodedBytes = RequestDecoder.footprintOf(head, headBytes);
    boolean hasBody =
        HttpUtil.getContentLength(head, 0L) > 0 || HttpUtil.isTransferEncodingChunked(head);
    if (hasBody || decodedBytes > SMALL_HEAD_BYTES) {
      lease.reserve(Call.BASE_BYTES + decodedBytes);
    } else {
      var unused = lease.tryResize(Call.BASE_BYTES + decodedBytes);
    }
  }

  void receive(HttpContent content) {
    isRead |= content instanceof LastHttpContent;
    Incoming request = incoming;
    if (request == null) {
      completeIfDone();
      return;
    }
    try {
      request.body().append(content.content());
    } catch (Fault refusal) {
      refuse(request.head(), refusal);
      return;
    }
    if (isRead) {
      incoming = null;
      connection.enter(Phase.PROCESSING);
      Call call = call(request.head(), request.body().toBytes());
      whenReady(() -> router.get().serve(call, caller, this::runStep), this::respond);
    }
  }

  private void runStep(Runnable step) {
    connection.executorFor(lease).execute(step);
  }

  private Call call(HttpRequest head, Bytes body) {
    return new Call(head.method().name(), head.uri(), head.headers(), body, lease);
  }

  private void refuse(HttpRequest head, Fault reason) {
    respond(router.get().refuse(call(head, Bytes.EMPTY), caller, reason));
  }

  /** Refuses a malformed request and closes the connection, since the request's end is unknown. */
  void refuseMalformed() {
    keepsAlive = false;
    if (incoming != null) {
      String detail = "The request is not valid HTTP/1.1, or its headers are too long.";
      refuse(incoming.head(), CoreError.INPUT_MALFORMED.fault(detail));
    } else {
      completeIfDone();
    }
  }

  /** Abandons the request, because its connection has closed. */
  void abandon() {
    lease.abandon();
    if (incoming != null) {
      incoming = null;
      lease.release();
    }
  }

  private void respond(Response response) {
    incoming = null;
    if (response.chunks().isPresent()) {
      HttpResponse head =
          new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, response.headers());
      HttpUtil.setTransferEncodingChunked(head, true);
      channel.writeAndFlush(head);
      stream(response.chunks().get());
    } else if (response.backoffSeconds() > 0) {
      lease.release();
      connection.enter(Phase.WRITING);
      connection.pace(response.backoffSeconds(), () -> send(response));
    } else {
      send(response);
    }
  }

  private void send(Response response) {
    keepsAlive &= connection.mayKeepAlive();
    // Close the connection if its certificate has expired, so the client can present a renewed one.
    keepsAlive &= caller.certificate().filter(Exchange::hasExpired).isEmpty();
    // Likewise if it has no credential: a client omits a certificate whose CA is not trusted yet.
    keepsAlive &=
        response.status() != HttpResponseStatus.UNAUTHORIZED.code() || caller.token().isPresent();
    connection.enter(Phase.WRITING);
    channel
        .writeAndFlush(message(response))
        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
        .addListener(
            written -> {
              lease.release();
              isWritten = true;
              completeIfDone();
            });
  }

  private static boolean hasExpired(Caller.Certificate certificate) {
    return certificate.expiresAt() <= System.currentTimeMillis();
  }

  private HttpResponse message(Response response) {
    HttpResponse message =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(response.status()),
            omitsResponseBody ? Unpooled.EMPTY_BUFFER : buffer(response.body()),
            response.headers(),
            EmptyHttpHeaders.INSTANCE);
    if (response.status() != HttpResponseStatus.NO_CONTENT.code()) {
      HttpUtil.setContentLength(message, response.body().length());
    }
    HttpUtil.setKeepAlive(message, keepsAlive);
    return message;
  }

  private static ByteBuf buffer(Bytes bytes) {
    return Unpooled.wrappedBuffer(bytes.toArray());
  }

  private void completeIfDone() {
    if (!isWritten) {
      return;
    }
    if (keepsAlive) {
      if (isRead) {
        connection.exchangeCompleted();
      }
    } else if (!isRead && channel instanceof DuplexChannel socket) {
      socket.shutdownOutput();
    } else {
      channel.close();
    }
  }

  /** A stream holds memory only while it produces a chunk, or waits for its client to read one. */
  private void stream(Supplier<CompletableFuture<Bytes>> chunks) {
    lease.release();
    if (channel.isOpen()) {
      connection.enter(Phase.STREAMING);
      whenReady(chunks, chunk -> write(chunk).addListener(written -> stream(chunks)));
    }
  }

  private ChannelFuture write(Bytes chunk) {
    connection.enter(Phase.WRITING);
    ChannelFuture written = channel.writeAndFlush(new DefaultHttpContent(buffer(chunk)));
    if (!written.isDone() && !lease.tryResize(Response.COPIES * chunk.length())) {
      // Over budget, and too late for a 429, so disconnect. The client can resume the stream.
      channel.close();
    }
    return written.addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
  }

  /**
   * Starts the work as a step, and continues on the event loop. Closes the connection if the work
   * fails in any way.
   */
  private <T> void whenReady(Supplier<CompletableFuture<T>> work, Consumer<T> action) {
    CompletableFuture.completedFuture(work)
        .thenComposeAsync(Supplier::get, this::runStep)
        .thenAcceptAsync(action, channel.eventLoop())
        .exceptionally(
            failure -> {
              lease.release();
              channel.close();
              return null;
            });
  }
}
