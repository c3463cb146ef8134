// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches on a real process with TLS and a 512 MB heap. Needs 12,000 file descriptors. */
@Tag("long")
final class FleetTest {
  private static final int WATCHES = 10_000;

  private final SSLContext tls;
  private final SSLSocketFactory sockets;
  private final TestNode node;
  private final String token;
  private final Queue<SSLSocket> watches = new ConcurrentLinkedQueue<>();

  FleetTest(@TempDir Path directory) throws IOException, GeneralSecurityException {
    TestCa clientCa = new TestCa(directory, "ca");
    TestCa memberCa = new TestCa(directory, "members-ca");
    tls = Credentials.of(clientCa.issue("ops").withAuthorities(memberCa.file())).context();
    node = new TestNode(directory, tls);
    node.security =
        new Security(
            memberCa.issueForServer("n1").withAuthorities(clientCa.file()),
            memberCa.file(),
            Set.of("ops"),
            false);
    node.jvmOptions =
        List.of("-Xmx512m", "-XX:+ExitOnOutOfMemoryError", "-Djava.io.tmpdir=" + directory);
    node.start();
    sockets = socketsTrusting(memberCa.file());
    try (PawlClient pawl = operator()) {
      pawl.access().allow("app:app", Level.WRITE, "secret/app/");
      token = pawl.access().createToken("app", false, Optional.empty()).token();
    }
  }

  static SSLSocketFactory socketsTrusting(Path ca) throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream pem = Files.newInputStream(ca)) {
      trusted.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    // TLS 1.2 resumes a session without a key exchange, which would dominate the test's time.
    SSLContext context = SSLContext.getInstance("TLSv1.2");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  private PawlClient operator() {
    return PawlClient.connect(ClientSettings.of(node.http().url(), tls));
  }

  @AfterEach
  void close() throws IOException {
    node.close();
    for (SSLSocket watch : watches) {
      watch.close();
    }
  }

  @Test
  void a_write_reaches_ten_thousand_watches() {
    IntStream.range(0, WATCHES).parallel().forEach(i -> watch("prefix=app/"));
    watches.forEach(watch -> readUntil(watch, "200 OK"));

    assertThat(node.http().put("app/config", "x").statusCode()).isEqualTo(204);

    watches.forEach(watch -> readUntil(watch, "app/config"));
    assertThat(node.http().get("/v1/values/app/config").body()).isEqualTo("x");
  }

  /** The quotes double in JSON, and the one wide character doubles the size of a Java string. */
  @Test
  void watches_that_replay_the_largest_transactions_do_not_exhaust_the_heap() {
    int transactions = 20;
    String changes =
        IntStream.range(0, 1000)
            .mapToObj(i -> "app/%04d\u0100%s".formatted(i, "\\\"".repeat(500)))
            .map("{\"put\": \"%s\", \"text\": \"\"}"::formatted)
            .collect(joining(",", "{\"changes\": [", "]}"));
    for (int i = 0; i < transactions; i++) {
      assertThat(node.http().send("POST", "/v1/transactions", changes).statusCode()).isEqualTo(200);
    }

    // These clients stop reading after the first event.
    IntStream.range(0, 100).forEach(i -> watch("prefix=app/&after=0"));
    watches.forEach(watch -> readUntil(watch, "app/0000"));

    try (PawlClient pawl = operator();
        Stream<PawlClient.Event> events = pawl.watch("secret/app/", 0)) {
      assertThat(
              events
                  .limit(transactions * 1000L)
                  .map(it -> it.version() + it.name().substring(0, 15)))
          .isEqualTo(
              IntStream.range(0, transactions * 1000)
                  .mapToObj(i -> "%dsecret/app/%04d".formatted(i / 1000 + 1, i % 1000))
                  .toList());
    }
  }

  private void watch(String query) {
    try {
      SSLSocket socket = (SSLSocket) sockets.createSocket("127.0.0.1", node.port());
      watches.add(socket);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
      String request =
          "GET /v1/changes?%s HTTP/1.1\r\nHost: 127.0.0.1\r\nX-Vault-Token: %s\r\n\r\n"
              .formatted(query, token);
      socket.getOutputStream().write(request.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void readUntil(SSLSocket watch, String expected) {
    StringBuilder received = new StringBuilder();
    byte[] buffer = new byte[1024];
    try {
      while (received.indexOf(expected) < 0) {
        int length = watch.getInputStream().read(buffer);
        assertThat(length).as("The stream ended after: %s", received).isPositive();
        received.append(new String(buffer, 0, length, UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
