// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.base.Throwables;
import com.sun.net.httpserver.HttpServer;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gives a transit KEK responses that a healthy service does not send.
final class KeyServiceFailureTest {
  private static final KeyBinding BINDING =
      new KeyBinding(new ClusterId(1, 2), new DekId(1), Purpose.STORAGE);
  private static final WrappedDek WRAPPED = new WrappedDek(Bytes.utf8("vault:v1:AAAA"));

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Path token;
  private final Kek kek;

  KeyServiceFailureTest(@TempDir Path directory) throws IOException {
    server.start();
    token = new TestFiles(directory).file("token", "s3cret\n".getBytes(UTF_8));
    kek =
        KekLocation.parse(
                "http://127.0.0.1:%s/v1/transit/keys/k?token-file=%s"
                    .formatted(server.getAddress().getPort(), token))
            .open();
  }

  /// Loading the JDK's HTTP classes can take longer than a KEK waits for its service.
  @BeforeEach
  void warmUp() throws IOException, InterruptedException {
    URI root = URI.create("http://127.0.0.1:%s/".formatted(server.getAddress().getPort()));
    HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(root).build(), BodyHandlers.discarding());
  }

  @AfterEach
  void stop() {
    kek.close();
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "200, <html>s3cret</html>",
    "200, '{\"data\": {\"plaintext\": \"s3cret!\"}}'",
    "307, s3cret",
    "400, Client sent an HTTP request to an HTTPS server.",
    "400, encryption key not found",
    "400, ciphertext or signature version is disallowed by policy (too old)",
    "403, permission denied for s3cret",
    "404, no handler for route",
    "429, rate limit quota exceeded",
    "500, cipher: message authentication failed",
    "503, Vault is sealed",
  })
  void only_a_rejected_ciphertext_is_a_mismatch(int status, String body) {
    respondWith(status, body);

    assertUnavailable("/v1/transit/decrypt/k");
  }

  @Test
  void an_unreachable_service_is_unavailable_but_its_kek_still_has_an_id() {
    String id = kek.id();
    server.stop(0);

    assertUnavailable("is unreachable");
    assertThat(kek.id()).isEqualTo(id);
    assertThat(kek.unwrap(BINDING, new WrappedDek(Bytes.wrap(new byte[60]))))
        .as("a key that a KEK file has wrapped")
        .isEmpty();
  }

  @Test
  void an_unusable_token_file_is_a_passing_failure() throws IOException {
    Files.writeString(token, "s3cret\nsecond line");
    assertUnavailable("does not contain a token");

    TestFiles.withMode(token, "rw-r--r--");
    assertUnavailable("has mode 0644");

    Files.delete(token);
    assertUnavailable("no such file");
  }

  @Test
  void a_service_that_ignores_associated_data_wraps_nothing() {
    respondWith(200, "{\"data\": {\"ciphertext\": \"vault:v1:AAAA\", \"plaintext\": \"AAAA\"}}");

    try (SecretBytes dek = SecretBytes.filledBy(bytes -> {})) {
      assertThat(catchThrowableOfType(Fault.class, () -> kek.wrap(BINDING, dek)).sentinel())
          .isEqualTo(KekError.KEK_INSECURE);
    }
  }

  @Test
  void an_oversized_response_is_not_read_into_memory() {
    respondWith(200, " ".repeat(1 << 20) + "{\"data\": {\"plaintext\": \"AAAA\"}}");

    assertUnavailable("sent an unexpected response");
  }

  @Test
  void a_refused_renewal_is_retried_once_the_token_has_proved_renewable()
      throws InterruptedException {
    CountDownLatch renewals = new CountDownLatch(3);
    server.createContext(
        "/v1/auth/token/renew-self",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(renewals.getCount() == 2 ? 400 : 200, 0);
            exchange.getResponseBody().write("{\"auth\": {\"lease_duration\": 1}}".getBytes(UTF_8));
            renewals.countDown();
          }
        });

    renewals.await();
  }

  private void respondWith(int status, String body) {
    server.createContext(
        "/v1/transit",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
  }

  private void assertUnavailable(String detail) {
    Fault fault = catchThrowableOfType(Fault.class, () -> kek.unwrap(BINDING, WRAPPED));

    assertThat(fault.sentinel()).isEqualTo(KekError.KEK_UNAVAILABLE);
    assertThat(fault.detail()).contains(detail);
    assertThat(Throwables.getStackTraceAsString(fault)).doesNotContain("s3cret");
  }
}
