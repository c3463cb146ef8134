// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.app.docs.Guide;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Follows the guide with Terraform, then signs in through Keycloak to a cluster of three. */
@Tag("browser")
@Tag("long")
final class SingleSignOnTest {
  private static final String PAWL_LOGIN = "pawl login --no-browser";
  private static final String READ = "pawl get secret/billing/db";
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
    Guide.of("docs/secrets/single-sign-on.md", "Configure Pawl")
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

  private static void enterPassword(Browser browser, String user) {
    browser.awaitFocusOn("Username or email");
    browser.press(user, Keys.TAB, user + "s-password", Keys.ENTER);
  }

  private Shell shellOf(String user) throws IOException {
    Path own = Files.createDirectories(home.resolve(user));
    return new Shell(own, environment(own));
  }

  /**
   * Runs a command that prints the provider's URL, visits that, and returns the command's output.
   */
  @CanIgnoreReturnValue
  private static String logIn(
      Shell shell, String command, Consumer<String> visit, boolean succeeds) {
    String url = Pattern.quote(keycloak.issuer()) + "\\S+(?=\\s)";
    try (Shell.Job login = shell.start(command)) {
      Deadline.await(login::output, () -> find(url, login.output()).isPresent());
      visit.accept(find(url, login.output()).orElseThrow());
      Deadline.await(login::output, () -> !login.process().isAlive());
      assertThat(login.process().exitValue() == 0).as(login.output()).isEqualTo(succeeds);
      return login.output();
    }
  }

  private Shell logInWith(String command, Browser browser, String user) throws IOException {
    Shell shell = shellOf(user);
    logIn(
        shell,
        command,
        url -> {
          browser.open(url);
          enterPassword(browser, user);
        },
        /* succeeds= */ true);
    return shell;
  }

  /** Signs in with a browser of the user's own, because the provider remembers each. */
  private Shell logInAs(String user) throws IOException {
    try (Browser own = new Browser()) {
      return logInWith(PAWL_LOGIN, own, user);
    }
  }

  @Test
  void an_operator_who_signed_in_finds_what_a_person_read_and_denies_them() throws IOException {
    Guide.of("docs/secrets/single-sign-on.md", "Make people operators").runThen(operator, "true");
    Shell olga = logInAs("olga");
    Shell colleague = logInAs("dana");
    Shell mallory = logInWith(PAWL_LOGIN, browser, "mallory");
    mallory.run(READ);
    browser.open(member(0).url() + "/ui/");
    browser.click("Sign in with oidc");
    browser.awaitText("oidc-mallory", "billing/");
    String logs =
        IntStream.range(0, cluster.size())
            .mapToObj(i -> String.valueOf(cluster.node(i).auditLog))
            .collect(joining(" "));

    assertThat(olga.run("pawl audit %s --caller mallory".formatted(logs)))
        .containsPattern("ok  oidc-mallory \\(auth/oidc/sub:.*value.get  secret/billing/db")
        .doesNotContain("dana");
    assertThat(olga.run("pawl token list olga")).contains("root(group)");
    assertThat(olga.run("pawl deny mallory")).contains("oidc-mallory", "is denied");

    assertThat(mallory.run("! " + READ)).contains("pawl deny");
    browser.go("#/cluster");
    browser.awaitText("pawl deny");
    assertThat(logIn(mallory, PAWL_LOGIN, browser::open, /* succeeds= */ false))
        .contains("pawl deny");
    assertThat(colleague.run(READ)).contains("tickets");
  }

  @Test
  void a_person_who_has_signed_out_is_denied_in_the_console_and_cannot_sign_in_again()
      throws IOException {
    try (Browser own = new Browser()) {
      Shell lee = logInWith(PAWL_LOGIN, own, "lee");
      lee.run(READ + " && pawl logout");
      List<Guide.Step> steps = new ArrayList<>();
      steps.add(
          new Guide.Step(
              "SUBJECT=$(pawl access list lee | sed -n 's/.*sub:\\([^)]*\\).*/\\1/p')\n", ""));
      steps.addAll(Guide.of("docs/secrets/offboarding.md", "A leaver").steps());
      new Guide(steps).run(operator);

      browser.open(member(0).url() + "/ui/#/access?tab=principals");
      browser.type(
          "Token",
          operator.run("pawl token create admin --operator 2>/dev/null").strip(),
          Keys.ENTER);
      browser.type("Filter by name", "lee", Keys.ENTER);
      browser.awaitText("1 in total", "group billing");
      browser.click("Deny oidc-lee");
      browser.click("Deny");
      browser.awaitText("The person oidc-lee is denied", "0 tokens");

      assertThat(logIn(lee, PAWL_LOGIN, own::open, /* succeeds= */ false)).contains("pawl deny");
    }
  }

  @Test
  void in_the_console() {
    browser.open(member(0).url() + "/ui/");
    browser.click("Sign in with oidc");
    enterPassword(browser, "dana");
    browser.awaitText("oidc-dana", "Sign out");

    browser.open(member(0).url() + "/ui/");
    browser.awaitText("oidc-dana", "billing/");
  }

  @Test
  void with_pawl_login() throws IOException {
    Shell dana = logInWith(PAWL_LOGIN, browser, "dana");

    assertThat(
            dana.run("pawl get secret/billing/db//password; pawl status; ! pawl get secret/other"))
        .contains("tickets", "oidc-dana", "NOT_PERMITTED");
    dana.run("pawl logout && ! pawl get secret/billing/db");
  }

  @Test
  void with_vault_login() throws IOException {
    Shell dana = logInWith("vault login -method=oidc skip_browser=true", browser, "dana");

    assertThat(dana.run("vault kv get -field=password secret/billing/db")).contains("tickets");
    String accessor = dana.run("vault read -field=accessor auth/token/lookup-self");
    assertThat(operator.run("pawl access explain %s secret/billing/db".formatted(accessor)))
        .contains("group billing");
  }

  @Test
  void a_flow_ends_on_another_member_and_only_with_its_own_code() {
    browser.open(startFlow());
    enterPassword(browser, "dana");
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
