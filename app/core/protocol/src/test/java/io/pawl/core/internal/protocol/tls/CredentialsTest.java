// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {
  private static final String REJECTED = "refused";

  @TempDir Path directory;
  private TestCa ca;

  @BeforeEach
  void createCa() {
    ca = new TestCa(directory, "ca");
  }

  @Test
  void private_keys_are_read_in_pkcs8_pkcs1_and_sec1_format() {
    for (KeyPair keys : List.of(TestCa.sharedKeys("RSA", 2048), TestCa.keys("EC", 256))) {
      TlsFiles files = ca.issue("CN=alpha,O=Example", keys, TestCa.YEAR);
      assertThat(Credentials.of(files).current().name().value()).isEqualTo("alpha");

      TestCa.write(
          files.key(),
          keys.getPublic().getAlgorithm() + " PRIVATE KEY",
          unwrapPkcs8(keys.getPrivate().getEncoded()));
      assertThat(Credentials.of(files).current().name().value()).isEqualTo("alpha");
    }
  }

  /// Extracts the PKCS#1 or SEC 1 key from the octet string at the end of a PKCS#8 key.
  private static byte[] unwrapPkcs8(byte[] pkcs8) {
    int algorithm = Bytes.indexOf(pkcs8, new byte[] {2, 1, 0, 0x30}) + 3;
    int octets = algorithm + 2 + pkcs8[algorithm + 1];
    int length = pkcs8[octets + 1] >= 0 ? 1 : 1 + (pkcs8[octets + 1] & 0x7f);
    return Arrays.copyOfRange(pkcs8, octets + 1 + length, pkcs8.length);
  }

  @Test
  void the_error_names_the_invalid_file_and_the_reason() throws IOException {
    KeyPair keys = TestCa.keys("EC", 256);
    TlsFiles alpha = ca.issue("alpha");
    TlsFiles beta = ca.issue("beta");
    TlsFiles expired = ca.issue("CN=old", keys, Duration.ofDays(-1));
    TlsFiles unnamed = ca.issue("O=Example", keys, TestCa.YEAR);
    TlsFiles ambiguous = ca.issue("CN=alpha,CN=beta", keys, TestCa.YEAR);
    Path garbage = Files.writeString(directory.resolve("text"), "no certificate");
    Path missing = directory.resolve("missing");

    assertRejected(withKey(alpha, beta.key()), beta.key(), "does not match the certificate");
    assertRejected(expired, expired.certificate(), "expired at");
    assertRejected(unnamed, unnamed.certificate(), "must have exactly one common name");
    assertRejected(ambiguous, ambiguous.certificate(), "must have exactly one common name");
    assertRejected(withKey(alpha, garbage), garbage, "contains no unencrypted private key");
    assertRejected(withKey(alpha, missing), missing, "cannot be read");
    assertRejected(new TlsFiles(garbage, alpha.key(), alpha.ca()), garbage, "contains");
    assertRejected(withCa(alpha, garbage), garbage, "contains");
  }

  @ParameterizedTest
  @ValueSource(strings = {"CN=billing+CN=ops", "CN=ops+CN=a", "CN=ops,C=US+CN=billing"})
  void a_common_name_counts_wherever_it_is_in_the_subject(String subject) {
    KeyPair keys = TestCa.keys("EC", 256);
    TlsFiles ambiguous = ca.issue(subject, keys, TestCa.YEAR);

    assertRejected(ambiguous, ambiguous.certificate(), "must have exactly one common name");
    assertThat(Credentials.of(ca.issue("C=US+CN=a", keys, TestCa.YEAR)).current().name().value())
        .isEqualTo("a");
  }

  private static TlsFiles withKey(TlsFiles files, Path key) {
    return new TlsFiles(files.certificate(), key, files.ca());
  }

  private static TlsFiles withCa(TlsFiles files, Path ca) {
    return new TlsFiles(files.certificate(), files.key(), ca);
  }

  private static void assertRejected(TlsFiles files, Path unusable, String reason) {
    assertThatThrownBy(() -> Credentials.of(files))
        .hasMessageStartingWith(RequestError.CERTIFICATE_UNUSABLE.name())
        .hasMessageContaining(unusable + " " + reason);
  }

  @Test
  void a_client_cannot_impersonate_a_server() throws IOException {
    SSLContext billing = Credentials.of(ca.issue("billing")).context();
    SSLContext alpha = Credentials.of(ca.issueForServer("alpha")).context();
    try (Server server = new Server(alpha);
        Server impostor = new Server(billing)) {
      assertThat(server.authenticate(billing)).isEqualTo("billing");
      assertThat(impostor.authenticate(alpha)).isEqualTo(REJECTED);
    }
  }

  @Test
  void a_server_needs_a_certificate_for_the_host_in_the_url() throws IOException {
    SSLContext billing = Credentials.of(ca.issue("billing")).context();
    try (Server server = new Server(Credentials.of(ca.issueForServer("localhost")).context())) {
      assertThat(server.authenticate(billing, "127.0.0.1")).isEqualTo("billing");
      assertThat(server.authenticate(billing, "localhost")).isEqualTo(REJECTED);
    }
  }

  @Test
  void a_certificate_from_an_untrusted_ca_is_rejected() throws IOException {
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    TlsFiles foreign = new TestCa(elsewhere, "ca").issue("billing");
    TlsFiles alpha = ca.issueForServer("alpha");
    TlsFiles mixed = new TlsFiles(foreign.certificate(), foreign.key(), alpha.ca());
    try (Server server = new Server(Credentials.of(alpha).context())) {
      assertThat(server.authenticate(Credentials.of(mixed).context())).isEqualTo(REJECTED);
    }
  }

  @Test
  void new_connections_use_a_renewed_certificate() throws IOException {
    KeyPair keys = TestCa.keys("EC", 256);
    TlsFiles files = ca.issue("CN=alpha", keys, Duration.ofDays(1));
    Credentials credentials = Credentials.of(files);
    Instant expiry = credentials.expiry();
    SSLContext context = credentials.context();
    try (Server server = new Server(Credentials.of(ca.issueForServer("beta")).context())) {
      assertThat(server.authenticate(context)).isEqualTo("alpha");
      Files.writeString(files.key(), "half written");
      ca.issue("CN=alpha", TestCa.sharedKeys("RSA", 2048), TestCa.YEAR);
      while (!credentials.expiry().isAfter(expiry)) {
        LockSupport.parkNanos(10_000_000);
      }
      assertThat(server.authenticate(context)).isEqualTo("alpha");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void either_end_stops_using_a_connection_once_it_distrusts_the_other(boolean isServer)
      throws IOException {
    Path trusted = Files.copy(ca.file(), directory.resolve("trusted.pem"));
    Credentials alpha =
        Credentials.of(withCa(ca.issueForServer("alpha"), isServer ? trusted : ca.file()));
    Credentials beta = Credentials.of(withCa(ca.issue("beta"), isServer ? ca.file() : trusted));
    HttpClient client = Server.client(beta.context());
    try (Server server = new Server(alpha.context())) {
      assertThat(server.authenticate(client, "127.0.0.1")).isEqualTo("beta");

      Files.copy(new TestCa(directory, "other").file(), trusted, REPLACE_EXISTING);
      while (alpha.current().trust().certificates().equals(beta.current().trust().certificates())) {
        LockSupport.parkNanos(10_000_000);
      }

      assertThat(server.authenticate(client, "127.0.0.1")).isEqualTo(REJECTED);
    }
  }

  @Test
  void a_certificate_has_a_problem_outside_its_own_validity_and_that_of_its_ca() {
    Instant now = Instant.now();
    ca.reissue(Duration.ofDays(10));
    Credentials shortLived = Credentials.of(ca.issue("alpha", Duration.ofDays(1)));
    Credentials longLived = Credentials.of(ca.issue("beta"));

    assertThat(shortLived.problemAt(now)).isEmpty();
    assertThat(shortLived.problemAt(now.plus(Duration.ofDays(2))).orElseThrow())
        .startsWith("This member's certificate expired at");
    assertThat(shortLived.problemAt(now.minus(TestCa.YEAR.multipliedBy(2))).orElseThrow())
        .startsWith("This member's certificate is not valid until");
    assertThat(longLived.problemAt(now.plus(Duration.ofDays(11))).orElseThrow())
        .startsWith("The certificate of this member's CA expired at");
  }

  @Test
  void an_expired_ca_is_no_problem_next_to_its_renewal() throws IOException {
    ca.reissue(Duration.ofDays(-1));
    String expired = Files.readString(ca.file());
    ca.reissue(TestCa.YEAR);
    Files.writeString(ca.file(), expired + Files.readString(ca.file()));

    Credentials credentials = Credentials.of(ca.issue("alpha"));

    assertThat(credentials.problemAt(Instant.now())).isEmpty();
    assertThat(credentials.expiry()).isAfter(Instant.now());
  }

  /// Responds to each request with the common name in the client's certificate.
  private static final class Server implements AutoCloseable {
    private final HttpsServer http;

    Server(SSLContext context) throws IOException {
      http = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      http.setHttpsConfigurator(
          new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
              SSLParameters ssl = context.getDefaultSSLParameters();
              ssl.setNeedClientAuth(true);
              parameters.setSSLParameters(ssl);
            }
          });
      http.createContext(
          "/",
          exchange -> {
            byte[] name =
                Credentials.peerName(((HttpsExchange) exchange).getSSLSession())
                    .orElseThrow()
                    .value()
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, name.length);
            exchange.getResponseBody().write(name);
            exchange.close();
          });
      http.start();
    }

    static HttpClient client(SSLContext tls) {
      return HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
    }

    String authenticate(SSLContext client) {
      return authenticate(client, "127.0.0.1");
    }

    String authenticate(SSLContext client, String host) {
      return authenticate(client(client), host);
    }

    String authenticate(HttpClient client, String host) {
      URI uri = URI.create("https://" + host + ":" + http.getAddress().getPort());
      try {
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
      } catch (IOException e) {
        return REJECTED;
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void close() {
      http.stop(0);
    }
  }
}
