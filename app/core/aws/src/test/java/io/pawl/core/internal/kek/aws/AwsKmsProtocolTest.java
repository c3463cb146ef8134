// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.base.Throwables;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.internal.kek.KekLocation;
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
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Pins the requests and the stored format of a KEK in AWS KMS, and how it classifies failures.
final class AwsKmsProtocolTest {
  private static final String ARN = "arn:aws:kms:eu-west-1:111122223333:key/mrk-1";
  private static final KeyBinding BINDING =
      new KeyBinding(new ClusterId(1, 2), new DekId(1), Purpose.STORAGE);
  private static final WrappedDek WRAPPED = new WrappedDek(Bytes.ofHex("3f0a5552178daec8000000"));
  private static final Map<String, String> SDK_SETTINGS =
      Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "s3cret", "aws.maxAttempts", "1");

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Kek kek;

  AwsKmsProtocolTest() throws IOException {
    SDK_SETTINGS.forEach(System::setProperty);
    server.start();
    kek = source(ARN, "127.0.0.1").open(Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    kek.close();
    server.stop(0);
    SDK_SETTINGS.keySet().forEach(System::clearProperty);
  }

  @Test
  void both_requests_name_the_key_and_the_binding() {
    respondWith(200, success(ARN));

    try (SecretBytes dek = SecretBytes.filledBy(bytes -> {})) {
      assertThat(kek.wrapAndVerify(BINDING, dek)).isEqualTo(WRAPPED);
    }
    String context = "{\"pawl:binding\":\"%s\"}".formatted(BINDING.associatedData().toHex());
    assertThat(requests).hasSize(2).allSatisfy(body -> assertThat(body).contains(ARN, context));
  }

  @Test
  void a_replica_in_another_region_is_the_same_kek() {
    String arn = ARN.replace("eu-west-1", "us-east-2");
    respondWith(200, success(arn));

    try (Kek replica = source(arn, "127.0.0.1").open()) {
      assertThat(replica.id()).isEqualTo(kek.id());
      assertThat(replica.canUnwrap(BINDING, WRAPPED)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"InvalidCiphertextException", "IncorrectKeyException"})
  void a_rejected_ciphertext_is_a_mismatch(String code) {
    respondWith(400, error(code));

    assertThat(kek.unwrap(BINDING, WRAPPED)).isEmpty();
    assertThat(requests).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "307, Moved",
    "400, AccessDeniedException",
    "400, DisabledException",
    "400, ExpiredTokenException",
    "400, KMSInvalidStateException",
    "400, NotFoundException",
    "400, ThrottlingException",
    "500, InvalidCiphertextException",
    "500, KeyUnavailableException",
  })
  void any_other_error_is_an_outage(int status, String code) {
    respondWith(status, error(code));

    assertUnavailable(kek, "HTTP %s %s".formatted(status, code));
  }

  @ParameterizedTest
  @CsvSource({"200, s3cret", "200, {}", "400, '{\"__type\": \"s3cret\"}'", "502, <p>s3cret</p>"})
  void a_malformed_response_is_an_outage(int status, String body) {
    respondWith(status, body);

    assertUnavailable(kek, ARN);
  }

  @Test
  void a_plaintext_from_another_key_is_refused() {
    respondWith(200, success(ARN + "2"));

    assertUnavailable(kek, "unexpected response");
  }

  @Test
  void an_oversized_response_is_not_read_into_memory() {
    respondWith(200, " ".repeat(1 << 20) + success(ARN));

    assertUnavailable(kek, ARN);
  }

  @Test
  void a_foreign_key_is_recognized_during_an_outage() {
    server.stop(0);

    assertUnavailable(kek, "ConnectException");
    assertThat(kek.unwrap(BINDING, new WrappedDek(Bytes.wrap(new byte[60])))).isEmpty();
  }

  @Test
  void plain_http_is_refused_beyond_loopback() {
    try (Kek remote = source(ARN, "kms.invalid").open()) {
      assertUnavailable(remote, "requires HTTPS");
    }
  }

  @Test
  void only_https_goes_through_a_proxy() throws IOException {
    respondWith(200, success(ARN));
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<String> proxied = CompletableFuture.supplyAsync(() -> firstLine(proxy));
      Map<String, String> settings =
          Map.of("http.proxyHost", "127.0.0.1", "http.proxyPort", "" + proxy.getLocalPort());
      settings.forEach(System::setProperty);
      try (Kek local = source(ARN, "127.0.0.1").open();
          Kek remote =
              new KekLocation.InAwsKms(ARN, Optional.of(URI.create("https://kms.invalid")))
                  .open()) {
        assertThat(local.canUnwrap(BINDING, WRAPPED)).isTrue();
        assertUnavailable(remote, "the request failed");
        assertThat(proxied.join()).startsWith("CONNECT kms.invalid:443 ");
      } finally {
        settings.keySet().forEach(System::clearProperty);
      }
    }
  }

  /// Returns the first line that a server receives, and closes the server.
  private static String firstLine(ServerSocket server) {
    try (server;
        Socket socket = server.accept()) {
      return new Scanner(socket.getInputStream(), UTF_8).nextLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private KekLocation.InAwsKms source(String arn, String host) {
    URI endpoint = URI.create("http://%s:%s".formatted(host, server.getAddress().getPort()));
    return new KekLocation.InAwsKms(arn, Optional.of(endpoint));
  }

  private static String success(String arn) {
    return "{\"KeyId\": \"%s\", \"CiphertextBlob\": \"AAAA\", \"Plaintext\": \"%s=\"}"
        .formatted(arn, "A".repeat(43));
  }

  private static String error(String code) {
    return "{\"__type\": \"%s\", \"message\": \"s3cret\"}".formatted(code);
  }

  private void respondWith(int status, String body) {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
  }

  private static void assertUnavailable(Kek kek, String detail) {
    Fault fault = catchThrowableOfType(Fault.class, () -> kek.unwrap(BINDING, WRAPPED));

    assertThat(fault.sentinel()).isEqualTo(KekError.KEK_UNAVAILABLE);
    assertThat(fault.detail()).contains(detail);
    assertThat(Throwables.getStackTraceAsString(fault)).doesNotContain("s3cret");
  }
}
