// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The port for a proxy that terminates TLS (ADR 0084). */
@SuppressWarnings("NullAway.Init") // NullAway does not know that start() runs first.
final class PlainPortTest {
  private static final String TOKEN = "X-Vault-Token";

  private static TestNode node;
  private static TestHttpClient plain;
  private static String operatorToken;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    TestCa clients = new TestCa(directory, "clients-ca");
    TestCa members = new TestCa(directory, "members-ca");
    plain = new TestHttpClient(TestHttpClient.freePort(), null);
    node =
        new TestNode(
            directory,
            Credentials.of(clients.issue("ops").withAuthorities(members.file())).context());
    node.security =
        new Security(
            members.issueForServer("n1").withAuthorities(clients.file()),
            members.file(),
            Set.of("ops"),
            false,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), plain.port()),
            null);
    node.launch();
    assertThat(plain.send("POST", "/v1/cluster?from=new", "").statusCode()).isEqualTo(401);
    node.initializeIfNeeded();
    node.awaitReady();
    try (PawlClient pawl = node.http().pawlClient()) {
      operatorToken =
          pawl.access().createToken("operator", /* operator= */ true, Optional.empty()).token();
    }
  }

  @AfterAll
  static void stop() {
    node.close();
    assertThatThrownBy(plain::connect).isInstanceOf(ConnectException.class);
  }

  @Test
  void values_require_a_token_but_probes_do_not() {
    assertThat(plain.put("app/a", "1", TOKEN, operatorToken).statusCode()).isEqualTo(204);

    assertThat(plain.get("/v1/values/app/a").statusCode()).isEqualTo(401);
    assertThat(plain.get("/readyz").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "X-Forwarded-Client-Cert, Subject=CN=ops",
    "X-Forwarded-User, ops",
    "X-Forwarded-For, 127.0.0.1"
  })
  void a_proxy_cannot_vouch_for_a_client(String header, String value) {
    assertThat(plain.put("app/b", "1", header, value).statusCode()).isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/digest?index=1",
    "POST, /v1/cluster?from=data",
    "POST, /v1/auth/cert/login"
  })
  void no_token_opens_a_route_that_needs_a_certificate(String method, String target) {
    assertThat(plain.send(method, target, "", TOKEN, operatorToken).statusCode()).isIn(401, 403);
  }

  @Test
  void clients_learn_the_cluster_id_but_not_the_urls_behind_the_proxy() {
    assertThat(clusterHeader(node.http()))
        .isEqualTo(clusterHeader(plain) + " " + node.http().url());
  }

  private static String clusterHeader(TestHttpClient client) {
    return client.get("/healthz").headers().firstValue("Pawl-Cluster").orElseThrow();
  }

  @Test
  void the_console_gets_a_secure_cookie_only_from_the_origin_of_the_proxy() throws IOException {
    assertThat(openSession("https://pawl.example")).contains("__Host-pawl=00", "Secure");
    assertThat(openSession("https://evil.example")).contains("ORIGIN_REFUSED");
  }

  private static String openSession(String origin) throws IOException {
    return plain.sendRaw(
        String.join(
            "\r\n",
            "PUT /ui/session HTTP/1.1",
            "Host: pawl.example",
            "Origin: " + origin,
            "Content-Length: 2",
            "Connection: close",
            "",
            "00"));
  }

  @Test
  void a_node_without_tls_refuses_the_option_because_it_would_require_no_token() {
    assertThatThrownBy(
            () -> new Security(null, null, Set.of(), true, new InetSocketAddress(8100), null))
        .hasMessageStartingWith("--plain-http requires TLS");
  }
}
