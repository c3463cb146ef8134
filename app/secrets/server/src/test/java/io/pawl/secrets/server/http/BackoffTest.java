// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.http.HttpConnection.Transport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One connection in virtual time. A proxy may use it for a different client in each request. */
final class BackoffTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();

  BackoffTest() {
    Routes routes = new Routes(call -> true, (call, fault) -> Response.of(500));
    routes.get("/served", call -> Routes.probe(Response.of(204)));
    routes.get("/refused", call -> Routes.probe(Response.of(429).with("retry-after", 1)));
    Router router =
        new Router(
            new ScriptedFollower(List.of()).member.pipeline,
            List.of(routes),
            new OriginCheck(Optional.empty()),
            response -> {});
    ConnectionLimiter.Tracked tracked = new ConnectionLimiter(1 << 30, 4096).track(channel, "a");
    Transport transport = new Transport("a", Optional::empty, () -> 0);
    channel.freezeTime();
    channel.pipeline().addLast(tracked);
    new HttpConnection(
            channel,
            tracked,
            transport,
            new HttpConnection.Executors(Runnable::run, Runnable::run),
            () -> router)
        .serve();
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void a_refusal_does_not_delay_a_request_that_can_be_served() {
    assertThat(get("/refused")).startsWith("HTTP/1.1 429 ");
    assertThat(get("/served")).startsWith("HTTP/1.1 204 ");
  }

  @Test
  void a_client_that_ignores_retry_after_gets_one_refusal_per_second() {
    assertThat(get("/refused")).startsWith("HTTP/1.1 429 ");

    for (int i = 0; i < 3; i++) {
      assertThat(get("/refused")).isEmpty();
      assertThat(channel.config().isAutoRead()).isFalse();
      channel.advanceTimeBy(1, TimeUnit.SECONDS);
      assertThat(output()).startsWith("HTTP/1.1 429 ");
      assertThat(channel.config().isAutoRead()).isTrue();
    }
  }

  private String get(String path) {
    channel.writeInbound(Unpooled.copiedBuffer("GET " + path + " HTTP/1.1\r\n\r\n", UTF_8));
    return output();
  }

  private String output() {
    channel.runPendingTasks();
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      text.append(part.toString(UTF_8));
      part.release();
    }
    return text.toString();
  }
}
