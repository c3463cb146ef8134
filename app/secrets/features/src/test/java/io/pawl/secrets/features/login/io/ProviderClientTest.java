// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.io;

import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.features.login.state.Endpoint;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class ProviderClientTest extends ProviderFixture {
  private static CompletableFuture<ProviderClient.Reply> get(Endpoint endpoint) {
    return CLIENT.send(endpoint, HttpRequest.Builder::GET);
  }

  @Test
  void only_the_configured_ca_is_trusted(@TempDir Path directory) throws IOException {
    Endpoint trusted = provider.endpoint("/");
    String otherCa = Files.readString(new TestCa(directory, "other").file());

    assertUnavailable(get(new Endpoint(trusted.url(), otherCa)), "not signed by a trusted CA");
    assertUnavailable(
        get(new Endpoint(trusted.url().replace("127.0.0.1", "localhost"), trusted.caPem())),
        "TLS handshake");
    assertThat(provider.requests).isEmpty();
  }

  @Test
  void a_redirect_is_not_followed() {
    provider.on(
        "/old",
        exchange -> {
          exchange.getResponseHeaders().add("Location", provider.endpoint("/new").url());
          reply(307, "").handle(exchange);
        });

    assertUnavailable(
        get(provider.endpoint("/old")).thenApply(ProviderClient.Reply::content), "status 307");
    assertThat(provider.requests).hasSize(1);
  }

  @Test
  void an_endless_response_is_cut_off_and_its_connection_closed() {
    CompletableFuture<IOException> closed = new CompletableFuture<>();
    provider.on(
        "/endless",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          try {
            while (true) {
              exchange.getResponseBody().write(new byte[8192]);
            }
          } catch (IOException e) {
            closed.complete(e);
          }
        });

    assertUnavailable(get(provider.endpoint("/endless")), "more than 256 KiB");
    assertThat(closed).succeedsWithin(Deadline.TIMEOUT);
  }

  @Test
  void the_timeout_covers_the_queue_and_the_body_and_frees_every_permit() {
    ProviderClient impatient = new ProviderClient(Runnable::run, Duration.ofSeconds(3));
    Endpoint slow = provider.endpoint("/slow");
    provider.on(
        "/slow",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          while (true) {
            exchange.getResponseBody().write(' ');
            exchange.getResponseBody().flush();
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
          }
        });

    Stream.generate(() -> impatient.send(slow, HttpRequest.Builder::GET))
        .limit(2 * ProviderClient.MAX_CONCURRENT_REQUESTS + 1)
        .toList()
        .forEach(call -> assertUnavailable(call, "did not respond within 3000 ms"));

    provider.on("/slow", reply(200, ""));
    assertThat(impatient.send(slow, HttpRequest.Builder::GET).join().status()).isEqualTo(200);
  }

  @Test
  void requests_beyond_the_limit_wait_without_delaying_other_providers() {
    int limit = ProviderClient.MAX_CONCURRENT_REQUESTS;
    CountDownLatch released = new CountDownLatch(1);
    provider.on(
        "/busy",
        exchange -> {
          Uninterruptibles.awaitUninterruptibly(released);
          reply(200, "").handle(exchange);
        });

    List<CompletableFuture<ProviderClient.Reply>> calls =
        Stream.generate(() -> get(provider.endpoint("/busy"))).limit(2L * limit).toList();
    try {
      Deadline.await(() -> "the limit is reached", () -> provider.requests.size() >= limit);
      assertThat(get(provider.endpoint("/other")).join().status()).isEqualTo(404);
      assertThat(provider.requests).hasSize(limit + 1);
    } finally {
      released.countDown();
    }
    assertThat(calls).allMatch(call -> call.join().status() == 200);
  }
}
