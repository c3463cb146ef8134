// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Glob;
import io.pawl.secrets.features.oidc.TestOpenIdProvider;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.ScriptedFollower;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests to Pawl and to a real Vault, and compares the statuses and the names,
 * types and values of all fields.
 */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class VaultDifferentialTest {
  private static final Path INTENDED =
      Path.of("../../../docs/secrets/reference/vault-compatibility.md");
  private static final TestIssuer ISSUER = TestIssuer.ec("1");
  private static final String SERVICE_ACCOUNT = "system:serviceaccount:shop:web";

  private static final List<String> ROUTES =
      new ScriptedFollower(Features.ALL).member.server.vaultRoutes().declared();
  private static final Set<String> COMPARED_ROUTES = new HashSet<>();
  private static final List<Finding> FINDINGS = new ArrayList<>();

  private record Finding(String route, Difference difference, Conversation.Exchange exchange) {}

  /** One route and one field of a row in the list. In both, {@code *} matches anything. */
  private record Intended(String route, String field, Difference.Kind kind) {
    boolean explains(Finding finding) {
      String actual = finding.route().replace("/v1/", "");
      boolean isSameRoute =
          route.replace("\\*", "*").equals(actual)
              || Glob.anyMatches(List.of(route, "* " + route), actual);
      return kind == finding.difference().kind()
          && isSameRoute
          && Glob.anyMatches(List.of(field, "*." + field), finding.difference().field());
    }
  }

  @BeforeAll
  static void compare(Servers servers, @TempDir Path directory) throws IOException {
    try (TestProvider provider = new TestProvider(directory)) {
      provider.on(TestProvider.TOKEN_REVIEWS, TestProvider.reviewed(SERVICE_ACCOUNT, "pawl"));
      TestOpenIdProvider openId = new TestOpenIdProvider(provider);
      openId.claims.putAll(validity());
      collectFindings(converse(servers.vault(), openId), converse(servers.pawl(), openId));
    }
  }

  @Test
  void every_route_is_compared() {
    assertThat(COMPARED_ROUTES).as("The routes in requests.txt").containsAll(ROUTES);
  }

  @Test
  void every_difference_is_intended() throws IOException {
    List<Intended> intended = intended();

    assertThat(FINDINGS)
        .filteredOn(finding -> intended.stream().noneMatch(entry -> entry.explains(finding)))
        .map(finding -> "\n" + finding)
        .as("Differences to fix, or to explain in %s", INTENDED)
        .isEmpty();
  }

  @Test
  void every_intended_difference_still_exists() throws IOException {
    assertThat(intended())
        .filteredOn(entry -> FINDINGS.stream().noneMatch(entry::explains))
        .as("Entries to remove from %s", INTENDED)
        .isEmpty();
  }

  private static Conversation converse(Servers.Server server, TestOpenIdProvider openId)
      throws IOException {
    Map<String, String> constants = new HashMap<>(openId.config());
    constants.put("public_key", ISSUER.pem().strip());
    constants.put("jwt", jwt());
    Conversation conversation = new Conversation(server, constants);
    conversation.run(Resources.toString(Resources.getResource("clients/requests.txt"), UTF_8));
    URI callback = openId.authorize(URI.create(conversation.variable("auth_url")));
    conversation.run(
        "as nobody GET auth/compared-oidc/oidc/callback?client_nonce=mine&"
            + callback.getRawQuery());
    new TransitRequests(conversation).sendAll();
    return conversation;
  }

  /** A service account token, which the JWT method accepts too. */
  private static String jwt() {
    Map<String, Object> claims = new HashMap<>(validity());
    claims.putAll(
        Map.of(
            "iss",
            "ci",
            "aud",
            List.of("pawl"),
            "sub",
            SERVICE_ACCOUNT,
            "team",
            "shop",
            "groups",
            List.of("developers")));
    claims.put(
        "kubernetes.io",
        Map.of("namespace", "shop", "serviceaccount", Map.of("name", "web", "uid", "uid-1")));
    return ISSUER.sign(claims);
  }

  private static Map<String, Long> validity() {
    long now = Instant.now().getEpochSecond();
    return Map.of("iat", now, "exp", now + 3600);
  }

  private static void collectFindings(Conversation vault, Conversation pawl) {
    for (int i = 0; i < vault.exchanges().size(); i++) {
      Conversation.Exchange expected = vault.exchanges().get(i);
      Conversation.Exchange actual = pawl.exchanges().get(i);
      String route = routeOf(actual);
      COMPARED_ROUTES.add(route);
      Stream<Difference> differences =
          expected.status() == actual.status()
              ? Difference.between(vault.responseOf(expected), pawl.responseOf(actual))
              : Stream.of(
                  new Difference(
                      "status", Difference.Kind.VALUE, expected.status(), actual.status()));
      differences.forEach(difference -> FINDINGS.add(new Finding(route, difference, actual)));
    }
  }

  /** As in the server, the first route that matches. */
  private static String routeOf(Conversation.Exchange exchange) {
    String path =
        ("/v1/" + exchange.path())
            .replaceFirst("^/v1/(?:auth/)?" + Conversation.PREFIX + "(\\w+)", "{$1}")
            .replaceFirst("/?(\\?.*)?$", "");
    String request = exchange.method() + " " + path;
    return ROUTES.stream()
        .filter(
            route ->
                request.matches(route.replace("{", "\\{").replace("+", "[^/]+").replace("*", ".*")))
        .findFirst()
        .orElseThrow(() -> new AssertionError("No route matches " + exchange));
  }

  private static List<Intended> intended() throws IOException {
    return Files.readAllLines(INTENDED).stream()
        .filter(line -> line.startsWith("| `"))
        .flatMap(VaultDifferentialTest::entriesOf)
        .toList();
  }

  private static Stream<Intended> entriesOf(String row) {
    List<String> cells =
        Splitter.on('|').trimResults().omitEmptyStrings().splitToList(row.replace("`", ""));
    assertThat(cells).as("Routes, fields, difference and reason").hasSize(4);
    Difference.Kind kind = Difference.Kind.valueOf(Ascii.toUpperCase(cells.get(2)));
    Splitter items = Splitter.on(", ");
    return items
        .splitToStream(cells.get(0))
        .flatMap(
            route ->
                items.splitToStream(cells.get(1)).map(field -> new Intended(route, field, kind)));
  }
}
