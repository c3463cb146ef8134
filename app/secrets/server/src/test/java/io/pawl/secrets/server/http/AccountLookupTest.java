// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.http.HttpConnection.Executors;
import io.pawl.secrets.server.http.HttpConnection.Transport;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Pipeline;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that wait for a worker to look up whom to charge for them. */
final class AccountLookupTest {
  private static final long HEAP_BYTES = 64 << 20;

  private final ScriptedFollower follower = new ScriptedFollower(List.of());
  private final Pipeline pipeline = follower.member.pipeline;
  private final ConnectionLimiter connections = new ConnectionLimiter(HEAP_BYTES, 4096);
  private final Queue<Runnable> steps = new ArrayDeque<>();
  private final EmbeddedChannel channel = connect();

  private EmbeddedChannel connect() {
    EmbeddedChannel connected = new EmbeddedChannel();
    Routes routes = new Routes(call -> true, (call, fault) -> Response.of(500));
    routes.post("/", call -> Routes.probe(Response.of(204).with("length", call.body().length())));
    Router router =
        new Router(pipeline, List.of(routes), new OriginCheck(Optional.empty()), response -> {});
    ConnectionLimiter.Tracked tracked = connections.track(connected, "a");
    Transport transport = new Transport("a", Optional::empty, () -> 0);
    connected.pipeline().addLast(tracked);
    Executors executors = new Executors(steps::add, steps::add);
    new HttpConnection(connected, tracked, transport, executors, () -> router).serve();
    return connected;
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void pipelined_requests_keep_their_order_and_their_bodies() {
    send(channel, request("", "") + request("Content-Length: 3\r\n", "abc") + request("", ""));

    assertThat(channel.config().isAutoRead()).isFalse();
    assertThat(responses()).containsSubsequence("length: 0", "length: 3", "length: 0");
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void heads_that_wait_are_charged_for_their_memory() {
    List<EmbeddedChannel> flood = Stream.generate(this::connect).limit(20).toList();

    flood.forEach(each -> send(each, request("a:b\r\n".repeat(600), "")));

    assertThat(steps).hasSameSizeAs(flood);
    assertThat(flood).filteredOn(EmbeddedChannel::isOpen).hasSizeBetween(1, 3);
    flood.forEach(EmbeddedChannel::finishAndReleaseAll);
  }

  /** A closed connection is not charged, so the workers' queue must not keep its head alive. */
  @Test
  void a_head_is_dropped_with_its_connection() {
    List<WeakReference<Object>> heads = new ArrayList<>();
    ChannelHandler observer =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext context, Object part) {
            heads.add(new WeakReference<>(part));
            context.fireChannelRead(part);
          }
        };
    String decoder = channel.pipeline().context(RequestDecoder.class).name();
    channel.pipeline().addAfter(decoder, "observer", observer);
    send(channel, request("", ""));

    channel.close();

    Deadline.await(
        () -> {
          System.gc();
          return heads.get(0).refersTo(null);
        });
    assertThat(steps).hasSize(1);
  }

  @Test
  void a_revoked_token_soon_stops_being_charged_to_its_principal() {
    Caller caller = InMemoryMember.token("secret");
    assertThat(pipeline.accountOf(caller).isAnonymous()).isTrue();
    follower.commitElsewhere(AccessFixtures.create(AccessFixtures.token("secret", "app", false)));
    follower.catchUp();
    assertThat(pipeline.knownAccountOf(caller)).isEmpty();
    assertThat(pipeline.accountOf(caller)).hasToString("app");
    assertThat(pipeline.knownAccountOf(caller)).isPresent();

    follower.commitElsewhere(AccessFixtures.revoke("secret"));
    follower.catchUp();
    follower.await(follower.time.after(Duration.ofSeconds(5)));

    assertThat(pipeline.knownAccountOf(caller)).isEmpty();
    assertThat(pipeline.accountOf(caller).isAnonymous()).isTrue();
  }

  private static String request(String headers, String body) {
    return "POST / HTTP/1.1\r\nX-Vault-Token: unknown\r\n" + headers + "\r\n" + body;
  }

  private static void send(EmbeddedChannel connection, String bytes) {
    connection.writeInbound(Unpooled.copiedBuffer(bytes, UTF_8));
  }

  private String responses() {
    while (!steps.isEmpty()) {
      steps.remove().run();
      channel.runPendingTasks();
    }
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      text.append(part.toString(UTF_8));
      part.release();
    }
    return text.toString();
  }
}
