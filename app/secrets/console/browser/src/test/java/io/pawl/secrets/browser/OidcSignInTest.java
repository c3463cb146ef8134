// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.oidc.TestOpenIdProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The provider does not redirect by itself here, so each test chooses what the callback gets. */
final class OidcSignInTest extends ConsoleTest {
  private static TestProvider server;
  private static TestOpenIdProvider provider;

  @BeforeAll
  static void addUnlistedMethod(@TempDir Path directory) throws IOException {
    server = new TestProvider(directory);
    provider = new TestOpenIdProvider(server);
    server.on("/authorization", TestProvider.reply(200, "Who are you?"));
    String callback = api().url() + "/ui/vault/auth/corp/sso/oidc/callback";
    post("sys/auth/corp/sso", Map.of("type", "oidc"));
    post("auth/corp/sso/config", provider.config());
    post(
        "auth/corp/sso/role/guests",
        Map.of("user_claim", "sub", "allowed_redirect_uris", callback));
  }

  @AfterAll
  static void stopProvider() {
    server.close();
  }

  @Test
  void a_sign_in_returns_to_its_link_and_signing_out_revokes_its_token() {
    String callback = startFlow();
    // Another port is still the same site, but another host is not.
    browser.open(server.endpoint("/authorization").url().replace("127.0.0.1", "localhost"));

    redirectTo(callback);

    browser.awaitText("dana", "Healthy");
    assertThat(browser.run("return location.href")).isEqualTo(api().url() + "/ui/#/cluster");
    assertThat(browser.drainRequests())
        .anyMatch(url -> url.matches(".*/v1/auth/.*&iss=.+&client_nonce=\\p{XDigit}{40}"));
    assertThat(api().get("/v1/tokens").body()).contains("sub:dana");

    browser.click("Sign out");
    browser.awaitText("Sign in");
    assertThat(api().get("/v1/tokens").body()).doesNotContain("sub:dana");
  }

  @Test
  void the_callback_of_another_flow_is_ignored() {
    String foreign = startFlow();
    assertThat(startFlow()).isNotEqualTo(foreign);

    redirectTo(foreign);

    browser.awaitText("did not start in this tab");
    assertThat(browser.drainRequests()).noneMatch(url -> url.matches(".*/v1/.*/callback.*"));
  }

  @Test
  void an_error_is_shown_only_if_it_belongs_to_the_flow() {
    String refusal = startFlow() + "&error=access_denied&error_description=Call+555-0100";

    redirectTo(refusal);
    browser.awaitText("The provider refused", "Call 555-0100");

    redirectTo(refusal);
    browser.awaitText("did not start in this tab");
    assertThat(browser.text()).doesNotContain("555-0100");
  }

  /** Goes to the provider, and returns the URL to which it would redirect. */
  private static String startFlow() {
    browser.open(api().url() + "/ui/#/cluster");
    browser.click("Choose an OIDC method or role");
    browser.type("Method", "corp/sso");
    browser.type("Role", "guests", Keys.ENTER);
    browser.awaitText("Who are you?");
    String request = (String) requireNonNull(browser.run("return location.href"));
    return provider.authorize(URI.create(request)).toString();
  }

  private static void redirectTo(String url) {
    browser.run("location.assign(arguments[0])", url);
  }
}
