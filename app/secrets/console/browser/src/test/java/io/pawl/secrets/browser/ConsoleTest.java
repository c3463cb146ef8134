// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.server.audit.AuditRecord;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Gives the tests of a class a browser and a member with TLS and an audit log. Every test also
 * fails on an uncaught exception, a violation of the content security policy or an external
 * request.
 */
@Tag("browser")
abstract class ConsoleTest {
  /** Would run, or at least add an element, if the console ever parsed it as HTML. */
  static final String MARKUP = "<img src=x onerror=alert(1)><b>&amp;\"";

  static Browser browser;
  static TestCluster cluster;
  static PawlClient operator;
  static String operatorToken;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    browser = new Browser();
    cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "rocksdb");
    operator = cluster.client(0);
    operatorToken = operator.access().createToken("alice", true, Optional.empty()).token();
  }

  @AfterAll
  static void stop() throws IOException {
    browser.close();
    operator.close();
    cluster.close();
  }

  @AfterEach
  void endSessionAndCheckLogs() {
    browser.forget(api().url());
    assertThat(browser.drainErrors()).isEmpty();
    assertThat(browser.drainRequests())
        .allMatch(url -> url.matches("https?://(127.0.0.1|localhost):.*"));
  }

  static TestHttpClient api() {
    return cluster.node(0).http();
  }

  /** Sends a request as an operator, and returns the body of its successful response. */
  @CanIgnoreReturnValue
  static String post(String path, Map<String, ?> body) {
    HttpResponse<String> response = api().send("POST", "/v1/" + path, Json.write(body));
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    return response.body();
  }

  /** Creates a token with the given fields of {@code auth/token/create}. */
  static String createToken(Map<String, ?> fields) {
    return tokenIn(post("auth/token/create", fields));
  }

  static String tokenIn(String body) {
    Map<?, ?> response = (Map<?, ?>) requireNonNull(Json.read(body));
    return String.valueOf(((Map<?, ?>) requireNonNull(response.get("auth"))).get("client_token"));
  }

  static String stored(String name) {
    return api().get("/v1/values/" + name).body();
  }

  static void signIn(String location) {
    signIn(api(), location, operatorToken);
  }

  static void signIn(TestHttpClient member, String location, String token) {
    browser.open(member.url() + "/ui/#/" + location);
    browser.type("Token", token, Keys.ENTER);
    browser.awaitText("Sign out");
  }

  /** What the console's user has done so far, as the audit log's operations and resources. */
  static List<String> audited() throws IOException {
    return Files.readAllLines(requireNonNull(cluster.node(0).auditLog)).stream()
        .map(line -> Json.read(line, AuditRecord.class))
        .filter(record -> record.principal().equals("alice"))
        .map(record -> record.operation() + " " + String.join(" ", record.resources()))
        .toList();
  }
}
