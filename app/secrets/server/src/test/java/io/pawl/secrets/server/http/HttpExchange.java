// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.pawl.ports.testkit.VirtualTime;
import io.pawl.secrets.server.pipeline.Caller.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends bytes through the server's handlers, in virtual time, and parses the responses. It parses
 * the requests too, to know how many responses are due.
 */
public final class HttpExchange {
  /** Longer than any deadline of the server. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final long HEAP_BYTES = 512 << 20;
  private static final String ADDRESS = "10.0.0.7";

  private final EmbeddedChannel server = new EmbeddedChannel();
  private final EmbeddedChannel client = new EmbeddedChannel(new ResponseDecoder());
  private final List<HttpMethod> methods = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private final StringBuilder body = new StringBuilder();
  private int completeRequests;
  private @Nullable HttpResponse head;

  /** Whether the server has said that no other response will follow. */
  private boolean isOver;

  public record Reply(int status, String body, boolean isToHeadRequest) {}

  private HttpExchange() {}

  /**
   * Returns the responses. Of a stream, it returns the first chunk.
   *
   * @throws AssertionError if a response is malformed, or a complete request gets none
   */
  public static List<Reply> run(
      Router router, VirtualTime time, Optional<Certificate> certificate, byte[] sent) {
    return run(router, time, new ConnectionLimiter(HEAP_BYTES, Long.MAX_VALUE), certificate, sent);
  }

  public static List<Reply> run(
      Router router,
      VirtualTime time,
      ConnectionLimiter connections,
      Optional<Certificate> certificate,
      byte[] sent) {
    HttpExchange exchange = new HttpExchange();
    try {
      exchange.parseRequests(sent);
      exchange.serve(router, time, connections, certificate, sent);
      return exchange.replies;
    } finally {
      exchange.server.finishAndReleaseAll();
      exchange.client.finishAndReleaseAll();
    }
  }

  private void parseRequests(byte[] sent) {
    EmbeddedChannel parser = new EmbeddedChannel(new HttpRequestDecoder());
    parser.writeInbound(Unpooled.wrappedBuffer(sent));
    for (Object part : parser.inboundMessages()) {
      if (part instanceof HttpRequest request) {
        methods.add(request.method());
      }
      if (part instanceof LastHttpContent last && last.decoderResult().isSuccess()) {
        completeRequests++;
      }
    }
    parser.finishAndReleaseAll();
  }

  private void serve(
      Router router,
      VirtualTime time,
      ConnectionLimiter connections,
      Optional<Certificate> certificate,
      byte[] sent) {
    ConnectionLimiter.Tracked tracked = connections.track(server, ADDRESS);
    server.pipeline().addLast(tracked);
    new HttpConnection(
            server,
            tracked,
            new HttpConnection.Transport(ADDRESS, () -> certificate, () -> 0),
            new HttpConnection.Executors(Runnable::run, Runnable::run),
            () -> router)
        .serve();
    server.writeInbound(Unpooled.wrappedBuffer(sent));

    CompletableFuture<Void> timeout = time.after(TIMEOUT);
    time.runUntil(() -> receive() || timeout.isDone());
    assertThat(receive())
        .withFailMessage("%s requests got only these responses: %s", completeRequests, replies)
        .isTrue();
  }

  /** Parses what the server has written, and returns whether nothing more is due. */
  private boolean receive() {
    runEventLoop();
    while (!server.outboundMessages().isEmpty()) {
      client.writeInbound(server.<Object>readOutbound());
      while (!client.inboundMessages().isEmpty()) {
        receive(client.readInbound());
      }
    }
    return isOver || replies.size() >= completeRequests;
  }

  /** Skips the delays with which the server throttles a client. */
  private void runEventLoop() {
    do {
      server.advanceTimeBy(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      server.runPendingTasks();
    } while (server.hasPendingTasks() || server.runScheduledPendingTasks() >= 0);
  }

  private void receive(HttpObject part) {
    assertThat(part.decoderResult().cause()).isNull();
    if (part instanceof HttpResponse response) {
      head = response;
      body.setLength(0);
    }
    if (part instanceof HttpContent content) {
      receive(requireNonNull(head), content);
    }
    ReferenceCountUtil.release(part);
  }

  private void receive(HttpResponse response, HttpContent content) {
    if (response.status().codeClass() == HttpStatusClass.INFORMATIONAL) {
      return;
    }
    body.append(content.content().toString(ISO_8859_1));
    boolean isStream = HttpUtil.isTransferEncodingChunked(response);
    if (isStream || content instanceof LastHttpContent) {
      replies.add(new Reply(response.status().code(), body.toString(), isHeadRequestNext()));
      isOver |= isStream || !HttpUtil.isKeepAlive(response);
    }
  }

  private boolean isHeadRequestNext() {
    return replies.size() < methods.size() && methods.get(replies.size()).equals(HttpMethod.HEAD);
  }

  private final class ResponseDecoder extends HttpResponseDecoder {
    @Override
    protected boolean isContentAlwaysEmpty(HttpMessage message) {
      return isHeadRequestNext() || super.isContentAlwaysEmpty(message);
    }
  }
}
