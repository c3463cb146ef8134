// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.FastThreadLocalThread;
import io.pawl.app.server.AccessFixtures;
import io.pawl.app.server.ScriptedFollower;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LargeRequestTest {
  private volatile boolean wasParsedOnEventLoop;

  @ParameterizedTest
  @CsvSource({"1024, true", "1048576, false"})
  void only_small_requests_are_parsed_on_an_event_loop(int length, boolean expected)
      throws Exception {
    Routes routes = new Routes(call -> true, (call, fault) -> Response.of(500));
    routes.post(
        "/",
        call -> {
          wasParsedOnEventLoop = Thread.currentThread() instanceof FastThreadLocalThread;
          return Routes.probe(Response.of(204));
        });
    ScriptedFollower follower = new ScriptedFollower(List.of());
    follower.commitElsewhere(AccessFixtures.create(AccessFixtures.token("secret", "ops", true)));
    follower.catchUp();
    Router router =
        new Router(
            follower.member.pipeline,
            List.of(routes),
            new OriginCheck(Optional.empty()),
            response -> {});
    int port = freePort();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
            .header("X-Vault-Token", "secret")
            .version(HttpClient.Version.HTTP_1_1)
            .POST(BodyPublishers.ofByteArray(new byte[length]))
            .build();

    HttpServer server =
        HttpServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null, () -> router);
    try (server) {
      assertThat(HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode())
          .isEqualTo(204);
    }

    assertThat(wasParsedOnEventLoop).isEqualTo(expected);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
