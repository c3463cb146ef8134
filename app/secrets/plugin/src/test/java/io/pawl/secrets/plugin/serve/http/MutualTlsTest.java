// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static io.pawl.secrets.plugin.serve.http.ClientHello.TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA;
import static io.pawl.secrets.plugin.serve.http.ClientHello.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256;
import static io.pawl.secrets.plugin.serve.http.ClientHello.TLS_RSA_WITH_AES_128_GCM_SHA256;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.cli.Output;
import io.pawl.core.LoggedWarnings;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.server.http.TlsProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Authentication and access control with mutual TLS, as described in docs/secrets/reference/api.md.
 */
@ParameterizedClass
@EnumSource(TlsProvider.class)
@SuppressWarnings("NullAway.Init") // NullAway does not know that start() runs first.
final class MutualTlsTest {
  private static TestCa clientCa;
  private static TestCa memberCa;
  private static TestNode node;
  private static TlsFiles nodeTls;

  private static final Map<String, TestHttpClient> CLIENTS = new HashMap<>();

  @Parameter TlsProvider provider;

  @BeforeParameterizedClassInvocation
  static void start(TlsProvider provider, @TempDir Path directory) throws IOException {
    clientCa = provider.newCa(directory);
    memberCa = new TestCa(directory, "members-ca");
    node = new TestNode(directory, files("ops").context());
    nodeTls = memberCa.issueForServer("n1", TestCa.sharedKeys("RSA", 2048));
    node.security =
        new Security(
            nodeTls.withAuthorities(clientCa.file()), memberCa.file(), Set.of("ops"), false);
    node.start();
    TestHttpClient operator = clientFor("ops");
    try (PawlClient admin = operator.pawlClient()) {
      admin.access().allow("app:billing", Level.WRITE, "secret/billing/");
      admin.access().allow("app:jürgen", Level.WRITE, "secret/jürgen/");
    }
    assertThat(operator.put("billing/a", "1").statusCode()).isEqualTo(204);
    assertThat(operator.put("other/a", "2").statusCode()).isEqualTo(204);
  }

  @AfterParameterizedClassInvocation
  static void close() {
    CLIENTS.clear();
    node.close();
  }

  /** Tests share the clients, because a handshake costs far more than a request. */
  private static TestHttpClient clientFor(String name) {
    return CLIENTS.computeIfAbsent(
        name, it -> new TestHttpClient(node.port(), files(it).context()));
  }

  /** Issues a client certificate. Clients verify nodes against the member CA. */
  private static Credentials files(String name) {
    return Credentials.of(clientCa.issue(name).withAuthorities(memberCa.file()));
  }

  @ParameterizedTest
  @CsvSource({"same-origin, 200", "same-site, 403", "cross-site, 403"})
  void only_the_console_can_use_the_client_certificate_of_a_browser(String site, int status) {
    String[] headers = {"Sec-Fetch-Site", site, "Sec-Fetch-Dest", "document"};

    assertThat(clientFor("ops").send("GET", "/v1/keys", "", headers).statusCode())
        .isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "billing, GET, /v1/values/billing/a, 200",
    "billing, PUT, /v1/values/billing/worker/a, 204",
    "billing, GET, /v1/values?prefix=billing/, 200",
    "billing, GET, /v1/values?prefix=billing, 403",
    "billing, GET, /v1/values, 403",
    "billing, GET, /v1/values/other/a, 403",
    "billing, PUT, /v1/values/other/a, 403",
    "billing, PUT, /v1/values/billing, 403",
    "billing, DELETE, /v1/values/billing2/a, 403",
    "billing, GET, /v1/changes?prefix=other/, 403",
    "billing, GET, /v1/changes, 403",
    "billing/worker, GET, /v1/values/billing/worker/a, 403",
    "billing/worker, PUT, /v1/values/billing/worker/a, 403",
    "other, GET, /v1/values/other/a, 403",
    "ops, GET, /v1/values/other/a, 200",
  })
  void access_depends_on_the_principal_in_the_certificate(
      String principal, String method, String target, int status) {
    assertThat(clientFor(principal).send(method, target, "").statusCode()).isEqualTo(status);
  }

  @Test
  void a_transaction_with_one_unauthorized_change_has_no_effect() {
    String changes =
        """
        {"changes": [{"put": "billing/b", "text": "x"}, {"delete": "other/a"}]}
        """;

    assertThat(clientFor("billing").send("POST", "/v1/transactions", changes).statusCode())
        .isEqualTo(403);

    assertThat(clientFor("ops").get("/v1/values/billing/b").statusCode()).isEqualTo(404);
  }

  @Test
  void a_client_with_a_token_needs_no_certificate() {
    String url = "https://127.0.0.1:" + node.port();
    String token;
    try (PawlClient operator = PawlClient.connect(ClientSettings.of(url, files("ops").context()))) {
      token = operator.access().createToken("billing", false, Optional.empty()).token();
    }
    ClientSettings settings = ClientSettings.of(url, Credentials.trusting(memberCa.file()));

    try (PawlClient billing = PawlClient.connect(settings.withToken(token));
        PawlClient anonymous = PawlClient.connect(settings)) {
      assertThat(billing.get("secret/billing/a")).isPresent();
      assertThatThrownBy(() -> anonymous.get("secret/billing/a"))
          .hasMessageContaining("NOT_AUTHENTICATED");
    }
  }

  @Test
  void the_cli_names_the_cause_of_a_failed_handshake_and_asks_for_no_token() {
    Output output =
        Output.of(
            "status",
            "--addr=https://127.0.0.1:" + node.port(),
            "--tls-ca=" + clientCa.file(),
            Output.UNTIL_DEADLINE);

    assertThat(output.err())
        .startsWith("TLS_FAILED: ")
        .contains("not signed by a trusted CA", "--tls-ca")
        .doesNotContain("token", "login");
  }

  /** Otherwise, a member that connected before its CA was added would stay anonymous for good. */
  @Test
  void a_connection_without_a_credential_is_closed_so_that_it_can_present_a_certificate() {
    TestHttpClient anonymous =
        new TestHttpClient(node.port(), Credentials.trusting(memberCa.file()));

    assertThat(anonymous.get("/v1/status").headers().firstValue("Connection")).contains("close");
    assertThat(anonymous.get("/readyz").headers().firstValue("Connection")).isEmpty();
  }

  /** Such a log entry could not be decoded, which would halt every member. */
  @ParameterizedTest
  @CsvSource({
    "POST, /v1/access/app:a, '{\"level\": \"read\", \"prefix\": \"%s\"}'",
    "POST, /v1/tokens, '{\"name\": \"%s\", \"operator\": false}'",
    "DELETE, /v1/access/%.1025s, ''",
    "DELETE, /v1/access/app:a?prefix=%.1025s, ''",
  })
  void a_name_or_prefix_that_is_too_long_is_refused(String method, String target, String body) {
    String oversized = "a".repeat(1 << 16);

    assertThat(
            clientFor("ops")
                .send(method, target.formatted(oversized), body.formatted(oversized))
                .body())
        .contains("INPUT_MALFORMED");
  }

  /** Otherwise, anyone with a client certificate could replicate all values. */
  @Test
  void joining_requires_a_member_certificate() {
    String joinRequest =
        """
        {"cluster": "%s", "id": "n2-1", "address": "a:1", "listen": "a:2", "member": true,
         "supported_version": 1}
        """
            .formatted(clientFor("ops").status().cluster().orElseThrow());
    for (String name : List.of("ops", "billing", "n2")) {
      assertThat(clientFor(name).send("POST", "/v1/members", joinRequest).statusCode())
          .isEqualTo(403);
    }
    TestHttpClient member =
        new TestHttpClient(node.port(), Credentials.of(memberCa.issue("n2")).context());
    assertThat(member.send("POST", "/v1/members", joinRequest).body()).contains("MEMBER_REMOVED");
    TestHttpClient other =
        new TestHttpClient(node.port(), Credentials.of(memberCa.issue("n3")).context());
    assertThat(other.send("POST", "/v1/members", joinRequest).statusCode()).isEqualTo(403);
  }

  @Test
  void a_member_cannot_impersonate_a_client_with_a_header() {
    TestHttpClient member = new TestHttpClient(node.port(), Credentials.of(nodeTls).context());

    assertThat(member.send("GET", "/v1/values/billing/a", "", "Pawl-Caller", "ops").statusCode())
        .isEqualTo(403);
  }

  @Test
  void the_common_name_is_used_verbatim_as_the_principal() {
    assertThat(clientFor("ops\\ ").get("/v1/values/other/a").statusCode()).isEqualTo(403);
    assertThat(clientFor("jürgen").put("j%C3%BCrgen/a", "1").statusCode()).isEqualTo(204);
  }

  @Test
  @Tag("faults")
  void an_open_connection_does_not_outlive_its_certificate() throws IOException {
    TlsFiles expiring =
        clientCa.issue("billing", Duration.ofSeconds(6)).withAuthorities(memberCa.file());
    TestHttpClient client = new TestHttpClient(node.port(), Credentials.of(expiring).context());
    TestHttpClient watcher = new TestHttpClient(node.port(), Credentials.of(expiring).context());
    assertThat(client.get("/v1/values/billing/a").statusCode()).isEqualTo(200);

    // Blocks until the stream ends. The refusal below shows that it stayed open until the expiry.
    assertThatThrownBy(() -> watcher.get("/v1/changes?prefix=billing/"))
        .isInstanceOf(UncheckedIOException.class);

    HttpResponse<String> refusal = client.send("POST", "/v1/auth/cert/login", "");
    assertThat(refusal.body()).contains("The certificate of billing has expired.");
    assertThat(refusal.headers().firstValue("Connection")).contains("close");
  }

  @Test
  void the_raft_port_accepts_only_member_certificates() throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + node.listen)).build();

    // Any response shows that the handshake succeeded.
    assertThat(http2(nodeTls).send(request, BodyHandlers.discarding()).statusCode()).isPositive();
    for (String name : List.of("ops", "billing")) {
      assertThatThrownBy(
              () ->
                  http2(clientCa.issue(name).withAuthorities(memberCa.file()))
                      .send(request, BodyHandlers.discarding()))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void no_port_accepts_a_certificate_from_a_ca_under_the_member_ca() throws IOException {
    TestCa subordinate = memberCa.intermediate("subordinate", Duration.ofDays(1));
    TlsFiles files = subordinate.issue("n2").withAuthorities(memberCa.file());
    Files.writeString(files.certificate(), Files.readString(subordinate.file()), APPEND);

    assertRefusedOnEveryPort(files);
  }

  private static void assertRefusedOnEveryPort(TlsFiles files) {
    assertThat(List.of(node.listen, node.httpAddress()))
        .allSatisfy(
            address -> {
              HttpRequest request =
                  HttpRequest.newBuilder(URI.create("https://" + address)).build();
              assertThatThrownBy(() -> http2(files).send(request, BodyHandlers.discarding()))
                  .isInstanceOf(IOException.class);
            });
  }

  @Test
  void no_port_accepts_a_client_only_certificate_from_the_member_ca() {
    try (LoggedWarnings warnings = new LoggedWarnings("io.pawl.secrets.server.http")) {
      for (String name : List.of("n1", "ops")) {
        assertRefusedOnEveryPort(memberCa.issueForOperator(name));

        assertThat(warnings.await("The certificate of " + name + " is client-only")).hasSize(1);
      }
    }
  }

  @Test
  void a_cipher_suite_without_forward_secrecy_is_rejected() throws IOException {
    assertThat(TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256.isAcceptedOn(node.port())).isTrue();
    assertThat(TLS_RSA_WITH_AES_128_GCM_SHA256.isAcceptedOn(node.port())).isFalse();
  }

  @Test
  void a_cipher_suite_without_authenticated_encryption_is_rejected() throws IOException {
    assertThat(TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA.isAcceptedOn(node.port())).isFalse();
  }

  private static HttpClient http2(TlsFiles files) {
    return HttpClient.newBuilder().sslContext(Credentials.of(files).context()).build();
  }
}
