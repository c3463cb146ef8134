// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import io.pawl.app.api.json.Json;
import io.pawl.app.cli.Shell;
import io.pawl.app.docs.Guide;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestHttpClient;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Follows the guide with Terraform, then signs in through Keycloak to a cluster of three. */
@Tag("browser")
final class SingleSignOnTest {
  private static final Closer SERVERS = Closer.create();

  private static TestCluster cluster;
  private static Keycloak keycloak;
  private static int follower;
  private static Shell operator;

  private final Browser browser = new Browser();
  @TempDir private Path home;

  @BeforeAll
  static void followTheGuide(@TempDir Path members, @TempDir Path provider, @TempDir Path terraform)
      throws IOException {
    cluster = new TestCluster(members, TestCluster.Kind.AUDITED, "rocksdb", "mvstore", "rocksdb");
    SERVERS.register(cluster::close);
    follower = (cluster.leader() + 1) % cluster.size();
    keycloak = new Keycloak(provider, member(0).url());
    SERVERS.register(keycloak::close);

    String token = member(0).send("POST", "/v1/auth/token/create", "").body();
    Map<String, String> environment = environment(terraform);
    environment.put("VAULT_TOKEN", find("pawl_[\\w-]+", token).orElseThrow());
    environment.put("PAWL_TOKEN", environment.get("VAULT_TOKEN"));
    environment.put("ISSUER_URL", keycloak.issuer());
    environment.put("CLIENT_SECRET", Keycloak.CLIENT_SECRET);
    environment.put("TF_CLI_ARGS", "-no-color");
    Files.copy(keycloak.ca(), terraform.resolve("issuer-ca.pem"));
    operator = new Shell(terraform, environment);
    Guide.of("docs/how-to/single-sign-on.md", "Configure Pawl")
        .runThen(operator, "vault kv put secret/billing/db password=tickets");
  }

  @AfterEach
  void closeBrowser() {
    browser.close();
  }

  @AfterAll
  static void stop() throws IOException {
    SERVERS.close();
  }

  /** Counts from a follower. */
  private static TestHttpClient member(int i) {
    return cluster.node((follower + i) % cluster.size()).http();
  }

  private static Map<String, String> environment(Path home) {
    String ca = cluster.memberCa().file().toString();
    Map<String, String> environment = new HashMap<>(Map.of("HOME", home.toString()));
    environment.putAll(Map.of("VAULT_ADDR", member(0).url(), "VAULT_CACERT", ca));
    environment.putAll(Map.of("PAWL_ADDR", member(1).url(), "PAWL_TLS_CA", ca));
    return environment;
  }

  private static Optional<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(MatchResult::group).findFirst();
  }

  private void enterPassword() {
    browser.awaitFocusOn("Username or email");
    browser.press("dana", Keys.TAB, "danas-password", Keys.ENTER);
  }

  /**
   * Runs a command that prints the provider's URL, signs in there, and returns the user's shell.
   */
  private Shell logInWith(String command) {
    Shell dana = new Shell(home, environment(home));
    String url = Pattern.quote(keycloak.issuer()) + "\\S+(?=\\s)";
    try (Shell.Job login = dana.start(command)) {
      Deadline.await(login::output, () -> find(url, login.output()).isPresent());
      browser.open(find(url, login.output()).orElseThrow());
      enterPassword();
      Deadline.await(login::output, () -> !login.process().isAlive());
      assertThat(login.process().exitValue()).as(login.output()).isZero();
    }
    return dana;
  }

  @Test
  void in_the_console() {
    browser.open(member(0).url() + "/ui/");
    browser.click("Sign in with oidc");
    enterPassword();
    browser.awaitText("oidc-dana", "Sign out");

    browser.open(member(0).url() + "/ui/");
    browser.awaitText("oidc-dana", "billing/");
  }

  @Test
  void with_pawl_login() {
    Shell dana = logInWith("pawl login --no-browser");

    assertThat(
            dana.run("pawl get secret/billing/db//password; pawl status; ! pawl get secret/other"))
        .contains("tickets", "oidc-dana", "NOT_PERMITTED");
    dana.run("pawl logout && ! pawl get secret/billing/db");
  }

  @Test
  void with_vault_login() {
    Shell dana = logInWith("vault login -method=oidc skip_browser=true");

    assertThat(dana.run("vault kv get -field=password secret/billing/db")).contains("tickets");
    String accessor = dana.run("vault read -field=accessor auth/token/lookup-self");
    assertThat(operator.run("pawl access explain %s secret/billing/db".formatted(accessor)))
        .contains("group billing");
  }

  @Test
  void a_flow_ends_on_another_member_and_only_with_its_own_code() {
    browser.open(startFlow());
    enterPassword();
    String foreignCode = find("&code=[^&]+", awaitCallback()).orElseThrow();
    browser.run("location = arguments[0]", startFlow());
    String callback = awaitCallback();

    assertThat(member(1).get(callback.replaceFirst("&code=[^&]+", foreignCode)).body())
        .contains("invalid_grant");
    assertThat(member(2).get(callback).body()).contains("client_token");
    assertThat(member(1).get(callback).body()).contains("already been used");
  }

  private static String startFlow() {
    String request = Json.write(Map.of("redirect_uri", "http://localhost:8250/oidc/callback"));
    String response = member(0).send("POST", "/v1/auth/oidc/oidc/auth_url", request).body();
    return find("https://[^\"]+", response).orElseThrow();
  }

  /** Nothing listens at the redirect URI, so its query is taken from the browser's requests. */
  private String awaitCallback() {
    List<String> redirects = new ArrayList<>();
    browser.await(
        "the provider redirects",
        () ->
            redirects.addAll(
                browser.drainRequests().stream()
                    .filter(url -> url.startsWith("http://localhost:8250/"))
                    .toList()));
    browser.open("about:blank");
    browser.drainRequests();
    return "/v1/auth/oidc/oidc/callback?" + URI.create(redirects.get(0)).getRawQuery();
  }
}
