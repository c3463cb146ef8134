// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without TLS, a request that fell back to its connection would have unrestricted access. */
final class SessionCookieTest {
  private static TestNode node;
  private static TestHttpClient http;
  private static String token;
  private static String pageShare;
  private static String cookie;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = new TestNode(directory).start();
    http = node.http();
    String created =
        http.send("POST", "/v1/auth/token/create", "{\"policies\": \"billing\"}").body();
    token =
        Pattern.compile("pawl_[\\w-]+")
            .matcher(created)
            .results()
            .findFirst()
            .orElseThrow()
            .group();

    byte[] inverted = token.getBytes(US_ASCII);
    for (int i = 0; i < inverted.length; i++) {
      inverted[i] = (byte) ~inverted[i];
    }
    pageShare = "ff".repeat(inverted.length);
    cookie = "pawl-%s=%s".formatted(node.port(), HexFormat.of().formatHex(inverted));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void a_node_serves_the_sign_in_page_before_it_joins_a_cluster(@TempDir Path directory) {
    try (TestNode waiting = new TestNode(directory)) {
      waiting.launch();

      assertThat(waiting.http().get("/ui/").body()).contains("<title>Pawl</title>");
    }
  }

  @ParameterizedTest
  @CsvSource({"GET, lookup-self", "POST, renew-self"})
  void a_session_acts_as_its_token_but_never_sees_it(String method, String endpoint) {
    String cookies = "pawl-1=00; " + cookie;

    HttpResponse<String> response =
        http.send(
            method, "/v1/auth/token/" + endpoint, "", "Pawl-Session", pageShare, "Cookie", cookies);

    assertThat(response.body()).contains("billing").doesNotContain(token);
  }

  @Test
  void the_cookie_alone_is_ignored() {
    assertThat(http.send("GET", "/v1/auth/token/lookup-self", "", "Cookie", cookie).body())
        .contains("root")
        .doesNotContain("billing");
  }

  @Test
  void a_broken_session_does_not_fall_back_to_the_connection() {
    assertThat(status(pageShare, cookie)).isEqualTo(200);

    assertThat(status(pageShare, "other=1")).isEqualTo(401);
    assertThat(status(pageShare, "=;\"; $Version")).isEqualTo(401);
    assertThat(status(pageShare, cookie + "00")).isEqualTo(401);
    assertThat(status(pageShare.replace('f', 'e'), cookie)).isEqualTo(401);
    assertThat(status(pageShare.replace('f', 'x'), cookie)).isEqualTo(401);
    assertThat(status("", cookie)).isEqualTo(401);
  }

  @Test
  void the_cookie_is_as_restricted_as_the_scheme_allows() {
    assertThat(store("00", http.url()).headers().firstValue("Set-Cookie"))
        .hasValue("pawl-%s=00; Path=/; HTTPOnly; SameSite=Strict".formatted(node.port()));
    assertThat(
            store("00", http.url().replace("http:", "https:")).headers().firstValue("Set-Cookie"))
        .hasValue(
            "__Host-pawl-%s=00; Path=/; Secure; HTTPOnly; SameSite=Strict".formatted(node.port()));
  }

  @Test
  void only_the_console_can_set_the_cookie_and_only_to_a_share() {
    assertThat(store("00", "http://127.0.0.1:1").statusCode()).isEqualTo(403);
    assertThat(store("00; Domain=example.com", http.url()).statusCode()).isEqualTo(400);
  }

  private static HttpResponse<String> store(String share, String origin) {
    return http.send("PUT", "/ui/session", share, "Origin", origin);
  }

  private static int status(String share, String cookies) {
    return http.send("GET", "/v1/status", "", "Pawl-Session", share, "Cookie", cookies)
        .statusCode();
  }
}
