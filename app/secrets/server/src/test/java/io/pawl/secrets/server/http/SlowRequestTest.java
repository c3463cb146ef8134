// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.token.Token;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that take long, on real sockets and threads. They must not delay the others. */
final class SlowRequestTest {
  /** More than the server has event loops or, to begin with, workers. */
  private static final int STUCK_REQUESTS = Runtime.getRuntime().availableProcessors() + 5;

  private static final Bytes ROW = Bytes.utf8("a row");

  private final ScriptedFollower follower = new ScriptedFollower(List.of());
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final CountDownLatch diskRecovered = new CountDownLatch(1);
  private final AtomicInteger stuckReads = new AtomicInteger();
  private final int port = freePort();
  private final HttpServer server;

  private volatile String parsingThread = "";

  SlowRequestTest() throws IOException {
    follower.store.commit(Map.of(ROW, Optional.of(ROW)));
    for (String secret : List.of("first", "second")) {
      follower.commitElsewhere(AccessFixtures.create(AccessFixtures.token(secret, "ops", true)));
    }
    follower.catchUp();
    Routes routes = new Routes(call -> true, (call, fault) -> Response.of(500));
    routes.post(
        "/length",
        call -> {
          parsingThread = Thread.currentThread().getName();
          return Routes.probe(Response.of(204).with("length", call.body().length()));
        });
    routes.post(
        "/row", call -> Routes.probe(Response.of(follower.store.get(ROW).isPresent() ? 204 : 500)));
    Router router =
        new Router(
            follower.member.pipeline,
            List.of(routes),
            new OriginCheck(Optional.empty()),
            response -> {});
    server =
        HttpServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null, () -> router);
  }

  @AfterEach
  void stop() {
    diskRecovered.countDown();
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"1024, pawl-request", "1048576, pawl-large-request"})
  void large_requests_have_their_own_threads(int length, String thread) {
    HttpResponse<Void> response = Deadline.join(post("/length", "first", length));

    assertThat(response.headers().firstValue("length")).hasValue(Integer.toString(length));
    assertThat(parsingThread).isEqualTo(thread);
  }

  @Test
  void requests_that_wait_for_the_store_do_not_delay_other_connections() {
    assertOnlyTheseWait(ROW, "/row");
  }

  /** A token is looked up before the request's body is read. */
  @Test
  void requests_that_wait_for_their_token_do_not_delay_other_connections() {
    assertOnlyTheseWait(Token.digestOf("first"), "/length");
  }

  private void assertOnlyTheseWait(Bytes endOfSlowKey, String path) {
    follower.engine.beforeGet =
        key -> {
          if (key.toHex().endsWith(endOfSlowKey.toHex())) {
            stuckReads.incrementAndGet();
            Uninterruptibles.awaitUninterruptibly(diskRecovered);
          }
        };
    List<CompletableFuture<HttpResponse<Void>>> stuck =
        Stream.generate(() -> post(path, "first", 100)).limit(STUCK_REQUESTS).toList();
    Deadline.await(() -> stuckReads.get() == STUCK_REQUESTS);

    assertThat(Deadline.join(post("/length", "second", 100)).statusCode()).isEqualTo(204);

    assertThat(stuck).noneMatch(CompletableFuture::isDone);
    diskRecovered.countDown();
    assertThat(stuck).allMatch(response -> Deadline.join(response).statusCode() == 204);
  }

  private CompletableFuture<HttpResponse<Void>> post(String path, String token, int length) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("X-Vault-Token", token)
            .POST(BodyPublishers.ofByteArray(new byte[length]))
            .build();
    return client.sendAsync(request, BodyHandlers.discarding());
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
