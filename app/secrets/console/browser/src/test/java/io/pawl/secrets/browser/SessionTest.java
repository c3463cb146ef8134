// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

final class SessionTest extends ConsoleTest {
  @Test
  void a_missing_or_invalid_credential_is_refused() throws IOException {
    browser.open(api().url());
    browser.awaitText("Sign in");
    browser.review("sign-in");

    browser.click("Continue without a token");
    browser.awaitText("No valid client certificate");
    browser.type("Token", "pawl_wrong", Keys.ENTER);
    browser.awaitText("The token was refused");
    browser.review("sign-in-refused");
  }

  @Test
  void a_session_survives_a_reload_although_the_token_is_stored_nowhere() {
    signIn("secrets");

    browser.open(api().url() + "/ui/#/secrets");

    browser.awaitText("alice", "Mounts");
    String[] encodings = {operatorToken, Bytes.utf8(operatorToken).toHex()};
    String readable =
        "return JSON.stringify([localStorage, sessionStorage, location, name, history.state, document.body.outerHTML])";
    assertThat(browser.run(readable)).asString().doesNotContain(encodings);
    assertThat(browser.cookies()).singleElement().asString().doesNotContain(encodings);
    assertThat(browser.run("return document.cookie")).isEqualTo("");
    assertThat(browser.run("return fetch('/v1/status').then(it => it.status)")).isEqualTo(401L);
    assertThat(browser.drainRequests()).isNotEmpty().noneMatch(url -> url.contains(operatorToken));
  }

  @Test
  void all_tabs_share_a_session_and_end_it_together() {
    signIn("secrets");

    browser.inNewTab(
        () -> {
          browser.open(api().url());
          browser.click("Sign out");
          browser.awaitText("Sign in");
        });

    browser.awaitText("Sign in");
    assertThat(browser.cookies()).isEmpty();
    assertThat(browser.run("return localStorage.length")).isEqualTo(0L);
  }

  @Test
  void signing_out_cannot_be_undone_with_the_back_button() {
    signIn("secrets");
    browser.click("Keys");
    browser.click("Sign out");
    browser.awaitText("Sign in");

    browser.back();

    browser.await(
        "the location changes", () -> "#/secrets".equals(browser.run("return location.hash")));
    assertThat(browser.text()).contains("Sign in").doesNotContain("Sign out");
    assertThat(browser.valueOf("Token")).isEmpty();
  }

  @Test
  void an_expired_token_ends_the_session_but_keeps_the_location() throws IOException {
    operator.put("secret/expiry", "hunter2").orThrow();
    String token = createToken(Map.of("policies", "root", "ttl", "1h"));
    signIn(api(), "secrets?path=secret/expiry", token);
    browser.click("Show fields");
    browser.click("Reveal value");
    assertThat(browser.valueOf("Value of value")).isEqualTo("hunter2");

    post("auth/token/renew", Map.of("token", token, "increment", "1s"));
    browser.await(
        "the token expires",
        () -> api().send("GET", "/v1/status", "", "X-Vault-Token", token).statusCode() == 401);
    browser.click("Copy the secret");

    browser.awaitText("Your session has ended");
    assertThat(browser.texts("textarea")).isEmpty();
    browser.review("sign-in-expired");
    browser.type("Token", operatorToken, Keys.ENTER);
    browser.awaitText("expiry", "Show fields");
  }

  @Test
  void a_restricted_token_is_offered_only_what_it_may_do() throws IOException {
    post("secret/data/teams/web/db", Map.of("data", Map.of("password", "hunter2")));
    String policy =
        """
        path "secret/data/teams/web/*" { capabilities = ["read"] }
        path "secret/metadata/teams/web/*" { capabilities = ["list"] }
        """;
    post("sys/policies/acl/web", Map.of("policy", policy));
    signIn(api(), "access", createToken(Map.of("policies", "web")));

    browser.awaitText("You may not list this directory");
    assertThat(browser.texts(".sidebar a")).containsExactly("Secrets", "Cluster");
    browser.review("restricted-start");
    browser.click("Enter a path");
    browser.type("Path", "secret/teams/web/", Keys.ENTER);
    browser.type("Search paths below this directory", "");
    assertThat(browser.text()).doesNotContain("New secret");

    browser.click("db");
    browser.click("Show fields");
    browser.click("Reveal password");
    assertThat(browser.valueOf("Value of password")).isEqualTo("hunter2");
    browser.click("Options for password");
    browser.review("restricted-secret");
    assertThat(browser.text()).doesNotContain("Edit", "Add", "Load", "Remove", "Delete", "denied");
  }

  @Test
  void a_token_that_cannot_query_its_capabilities_is_told_of_each_denial() {
    signIn(
        api(),
        "access?tab=tokens",
        createToken(Map.of("policies", "none", "no_default_policy", true)));

    browser.awaitText("Valid tokens", "Permission denied");
  }

  @Test
  void a_secret_can_be_found_and_edited_with_the_keyboard_alone() {
    api().send("PUT", "/v1/values/keyboard", "{\"a\":\"old\",\"b\":1}");
    browser.open(api().url());
    browser.await("the token has the focus", () -> browser.focused().startsWith("Token"));
    browser.press(operatorToken, Keys.ENTER);
    browser.awaitFocusOn("Cluster");

    activate("Secrets");
    browser.awaitText("Mounts");
    activate("secret/");
    browser.awaitText("keyboard");
    activate("keyboard");
    browser.awaitText("Versions", "Show fields");
    assertThat(browser.focused()).isEqualTo("keyboard");

    activate("Show fields");
    browser.awaitText("Add field");
    activate("Reveal a");
    browser.pressShiftTab();
    browser.awaitFocusOn("Value of a");
    browser.press(Keys.END, "er");
    activate("Options for b");
    activate("Remove");
    browser.awaitFocusOn("Undo b");
    activate("Add field");
    browser.press("c", Keys.TAB, "new");
    activate("Save");
    browser.awaitText("Saved version 2");
    browser.awaitFocusOn("keyboard");
    assertThat(api().get("/v1/values/keyboard").body())
        .isEqualTo("{\"a\":\"older\",\"c\":\"new\"}");
  }

  private static void activate(String name) {
    browser.await(
        "the Tab key reaches " + name,
        () -> {
          browser.press(Keys.TAB);
          return browser.focused().equals(name);
        });
    browser.press(Keys.ENTER);
  }

  @Test
  void the_page_may_not_parse_markup_or_contact_another_origin() {
    browser.open(api().url());

    assertThatThrownBy(() -> browser.run("document.body.innerHTML = '<b></b>'"))
        .hasMessageContaining("TrustedHTML");
    browser.run("return fetch('https://localhost:1/').catch(() => null)");

    assertThat(browser.drainErrors()).anyMatch(error -> error.contains("connect-src"));
  }

  @Test
  void an_error_does_not_run_into_its_remedy() {
    browser.open(api().url());
    String script =
        """
        const error = {message: "permission denied", remedy: "Check the role."};
        return import("./lib/widgets.js").then(({errorText}) => errorText(error));
        """;

    assertThat(browser.run(script)).isEqualTo("permission denied. Check the role.");
  }

  @Test
  void a_node_without_tls_serves_its_console_but_no_other_site(@TempDir Path directory)
      throws IOException {
    HttpServer site =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    site.start();
    try (TestNode node = new TestNode(directory).start()) {
      String url = node.http().url();
      // Any page will do, even the server's own 404.
      browser.open("http://localhost:%s/".formatted(site.getAddress().getPort()));
      browser.run(
          "return fetch(arguments[0], {method: 'POST', mode: 'no-cors', body: arguments[1]})",
          url + "/v1/secret/data/forged",
          "{\"data\": {}}");
      assertThat(node.http().get("/metrics").body()).contains("ORIGIN_REFUSED");
      assertThat(node.http().get("/v1/values/forged").statusCode()).isEqualTo(404);

      browser.run("location.assign(arguments[0])", url + "/ui/#/secrets?path=secret/");
      browser.click("Continue without a token");
      browser.click("New secret");
      browser.type("Path", "secret/binary");
      browser.choose("Content", "Single value");
      browser.click("Options for value");
      browser.choose("Format of value", "Base64");
      browser.type("Value of value", "aGk=");
      browser.click("Create");
      browser.awaitText("Created secret/binary");
      assertThat(node.http().get("/v1/values/binary").body()).isEqualTo("hi");
    } finally {
      site.stop(0);
    }
  }
}
