// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class KekRateLimitTest {
  private static final int KEYS = 10;

  /** How many requests in a row the key service admits, before it refuses one. */
  private static final int BURST = 5;

  private final AtomicInteger requests = new AtomicInteger();
  private volatile boolean isLimited;

  @Test
  void a_member_starts_and_a_node_joins_with_more_keys_than_the_service_unwraps_in_a_row(
      @TempDir Path directory) throws IOException {
    HttpServer limiter =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (PawlKeyService service = new PawlKeyService(directory.resolve("service"));
        TestCluster cluster = new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore")) {
      limiter.createContext("/", exchange -> forward(exchange, service.http()));
      limiter.start();
      service.admit("all");
      String url = "http://127.0.0.1:" + limiter.getAddress().getPort();
      KekLocation kek = service.keyAt(url, "pawl", "all");
      cluster.replaceKek(new KekLocation.InFile(cluster.node(0).kek), member -> kek);
      for (int keys = 2; keys < KEYS; keys++) {
        HttpResponse<String> rotated =
            cluster.member(0).send("POST", "/v1/keys", "{\"purpose\": \"storage\"}");
        assertThat(rotated.statusCode()).as(rotated.body()).isBetween(200, 201);
      }
      cluster.stop(0);
      isLimited = true;

      assertStarts(cluster, 0);

      int added = cluster.add("mvstore");
      cluster.node(added).kekSource = kek;
      assertStarts(cluster, added);
    } finally {
      limiter.stop(0);
    }
  }

  /** A node that starts over after each refusal soon exceeds the bound on its requests. */
  private void assertStarts(TestCluster cluster, int member) {
    requests.set(0);
    cluster.start(member);
    TestHttpClient http = cluster.member(member);
    Deadline.await(
        () -> "the member is ready: " + http.notReadyReason(),
        () -> {
          assertThat(requests).hasValueLessThan(5 * KEYS);
          return http.notReadyReason().isEmpty();
        });
  }

  private void forward(HttpExchange exchange, TestHttpClient service) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (isLimited
          && path.contains("/transit/")
          && requests.incrementAndGet() % (BURST + 1) == 0) {
        exchange.sendResponseHeaders(429, -1);
        return;
      }
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      HttpResponse<String> response = service.send("POST", path, body);
      exchange.sendResponseHeaders(response.statusCode(), 0);
      exchange.getResponseBody().write(response.body().getBytes(StandardCharsets.UTF_8));
    }
  }
}
