// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static io.pawl.secrets.plugin.clients.Endpoints.post;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.clients.Endpoints.Endpoint;
import io.pawl.secrets.plugin.clients.Endpoints.Request;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.server.http.vault.PolicyParser;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.statistics.Statistics;

/** Pawl and a real Vault allow and deny the same requests under the same generated policies. */
@Tag("clients")
final class PolicyDifferentialTest {
  private static Servers servers;
  private static Client pawl;
  private static Client vault;

  /** The policies of one token, and the requests that it sends. */
  record Scenario(List<String> policies, boolean hasDefaultPolicy, Endpoint endpoint) {
    Stream<Rule> rules() {
      return policies.stream()
          .flatMap(source -> PolicyParser.parse(PolicyName.DEFAULT, source).rules().stream());
    }
  }

  /** A response's status, and what a token that it issued can do. */
  private record Outcome(int status, Optional<Grant> token) {
    static final Outcome DENIED = new Outcome(403, Optional.empty());
  }

  private record Grant(List<String> policies, boolean orphan) {}

  private record Response(Optional<Auth> auth) {}

  private record Auth(String clientToken, List<String> policies, boolean orphan) {}

  @BeforeContainer
  static void start() throws IOException {
    servers = new Servers();
    pawl = new Client(servers.pawl());
    vault = new Client(servers.vault());
    Endpoints.MOUNTS.forEach(pawl::asRoot);
    Endpoints.MOUNTS.forEach(vault::asRoot);
    // Vault mounts version 2 of KV asynchronously.
    Deadline.await(() -> "Vault's KV mount is ready", () -> vault.serves("kv2/config"));
  }

  @AfterContainer
  static void stop() throws IOException {
    servers.close();
  }

  @Property(tries = 200, edgeCases = EdgeCasesMode.NONE)
  void both_servers_give_every_request_the_same_status(@ForAll("scenarios") Scenario scenario) {
    Map<Request, Outcome> expected = vault.run(scenario);

    Map<Request, Outcome> actual = pawl.run(scenario);

    if (deniesDirectoryByWildcard(scenario) || coversMountWithoutGrant(scenario)) {
      actual.forEach(
          (request, outcome) ->
              assertThat(outcome).as("%s", request).isIn(expected.get(request), Outcome.DENIED));
    } else {
      assertThat(actual).containsExactlyEntriesOf(expected);
    }

    expected
        .values()
        .forEach(outcome -> Statistics.collect(outcome.status() == 403 ? "denied" : "allowed"));
    Statistics.coverage(
        coverage -> {
          coverage.check("allowed").percentage(share -> share > 20);
          coverage.check("denied").percentage(share -> share > 20);
        });
  }

  /**
   * Whether a rule such as {@code a/b/*} denies a directory that is listed, or whose mount is
   * looked up. Vault 2.0.1 lets {@code a/*} override that rule (CVE-2026-12624), so Pawl may be
   * stricter.
   */
  private static boolean deniesDirectoryByWildcard(Scenario scenario) {
    return scenario.endpoint().directory().stream()
        .anyMatch(
            directory ->
                scenario
                    .rules()
                    .filter(PolicyDifferentialTest::denies)
                    .map(Rule::pattern)
                    .anyMatch(
                        it ->
                            !it.isExact()
                                && it.matches(directory + "/")
                                && !it.matches(directory)));
  }

  /**
   * Whether a prefix such as {@code kv*} covers a mount that is looked up, and grants nothing.
   * Vault 2.0.1 may reveal the mount to such a token, and Pawl does not.
   */
  private static boolean coversMountWithoutGrant(Scenario scenario) {
    return scenario.endpoint().isMountLookup()
        && scenario
            .rules()
            .filter(rule -> denies(rule) || rule.capabilities().isEmpty())
            .map(Rule::pattern)
            .filter(pattern -> !pattern.isExact() && !pattern.text().contains("+"))
            .anyMatch(
                prefix -> prefix.matches(scenario.endpoint().directory().orElseThrow() + "/"));
  }

  private static boolean denies(Rule rule) {
    return rule.capabilities().contains(Capability.DENY);
  }

  @Provide
  Arbitrary<Scenario> scenarios() {
    return Arbitraries.frequencyOf(
            Tuple.of(3, Arbitraries.of(Endpoints.secrets())),
            Tuple.of(2, Arbitraries.of(Endpoints.directories())),
            Tuple.of(2, Arbitraries.of(Endpoints.tokens())),
            Tuple.of(2, Arbitraries.of(Endpoints.administration())),
            Tuple.of(1, Arbitraries.of(Endpoints.roles())))
        .flatMap(
            endpoint ->
                Combinators.combine(
                        PolicySources.around(endpoint.path()).list().ofMinSize(1).ofMaxSize(3),
                        Arbitraries.of(true, false))
                    .as((policies, hasDefault) -> new Scenario(policies, hasDefault, endpoint)));
  }

  private static final class Client {
    private final TestHttpClient http;
    private final String rootToken;

    Client(Servers.Server server) {
      http =
          new TestHttpClient(URI.create(server.url()).getPort(), Credentials.trusting(server.ca()));
      rootToken = server.token();
    }

    Map<Request, Outcome> run(Scenario scenario) {
      String token = createToken(scenario);
      Map<Request, Outcome> outcomes = new LinkedHashMap<>();
      boolean needsReset = true;
      for (Request request : scenario.endpoint().requests()) {
        if (needsReset) {
          scenario.endpoint().reset().forEach(this::asRoot);
        }
        HttpResponse<String> response = send(request, token);
        Optional<Grant> grant = auth(response).map(it -> new Grant(it.policies(), it.orphan()));
        outcomes.put(request, new Outcome(response.statusCode(), grant));
        needsReset =
            response.statusCode() < 300 && !List.of("GET", "LIST").contains(request.method());
      }
      return outcomes;
    }

    private String createToken(Scenario scenario) {
      List<String> names = new ArrayList<>();
      for (String source : scenario.policies()) {
        String name = "generated-" + names.size();
        asRoot(post("sys/policies/acl/" + name, Map.of("policy", source)));
        names.add(name);
      }
      Map<String, ?> spec =
          Map.of("policies", names, "no_default_policy", !scenario.hasDefaultPolicy());
      return auth(asRoot(post("auth/token/create", spec))).orElseThrow().clientToken();
    }

    boolean serves(String path) {
      return send(new Request("GET", path, ""), rootToken).statusCode() == 200;
    }

    HttpResponse<String> asRoot(Request request) {
      HttpResponse<String> response = send(request, rootToken);
      assertThat(response.statusCode()).as("%s: %s", request, response.body()).isLessThan(300);
      return response;
    }

    private HttpResponse<String> send(Request request, String token) {
      String type =
          request.method().equals("PATCH") ? "application/merge-patch+json" : "application/json";
      return http.send(
          request.method(),
          "/v1/" + request.path(),
          request.body(),
          "X-Vault-Token",
          token,
          "Content-Type",
          type);
    }

    private static Optional<Auth> auth(HttpResponse<String> response) {
      return response.statusCode() == 200
          ? Json.readResponse(response.body().getBytes(StandardCharsets.UTF_8), Response.class)
              .auth()
          : Optional.empty();
    }
  }
}
