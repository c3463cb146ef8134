// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A real Prometheus that scrapes a cluster with a token, and evaluates alerting rules. */
final class Prometheus implements AutoCloseable {
  private final TestHttpClient http = new TestHttpClient(TestHttpClient.freePort(), null);
  private final Path tokenFile;
  private final Shell.Job process;

  /** An alerting rule, as Prometheus has parsed it. */
  record Rule(String name, String query, String state, Labels labels) {}

  record Labels(String severity) {}

  private record RulesResponse(Groups data) {}

  private record Groups(List<Group> groups) {}

  private record Group(List<Rule> rules) {}

  private record QueryResponse(Matches data) {}

  private record Matches(List<Series> result) {}

  private record Series() {}

  Prometheus(Path home, TestCluster cluster, String token, String rules) throws IOException {
    tokenFile = home.resolve("token");
    useToken(token);
    List<String> targets =
        IntStream.range(0, cluster.size())
            .mapToObj(i -> cluster.node(i).httpAddress().toString())
            .toList();
    Files.writeString(home.resolve("rules.yml"), rules);
    Files.writeString(
        home.resolve("prometheus.yml"),
        """
      global: {scrape_interval: 1s, evaluation_interval: 250ms}
      rule_files: [rules.yml]
      scrape_configs:
        - job_name: pawl
          scheme: https
          bearer_token_file: "%1$s"
          tls_config: {ca_file: "%2$s"}
          static_configs: [{targets: %3$s}]
        - job_name: pawl-ready
          scheme: https
          metrics_path: /readyz
          params: {quiet: ["true"]}
          tls_config: {ca_file: "%2$s"}
          static_configs: [{targets: %3$s}]
      """
            .formatted(tokenFile, cluster.memberCa().file(), Json.write(targets)));
    // The lookback keeps the latest samples visible to a query about the future.
    process =
        new Shell(home, Map.of())
            .start(
                "prometheus --query.lookback-delta=30d --web.listen-address=127.0.0.1:"
                    + http.port());
  }

  void useToken(String token) throws IOException {
    Files.writeString(tokenFile, token);
  }

  void awaitReady() {
    Deadline.await(
        () -> "Prometheus is ready: " + process.output(),
        () -> {
          assertThat(process.process().isAlive()).as(process::output).isTrue();
          return process.output().contains("Server is ready");
        });
  }

  List<Rule> rules() {
    return get("rules", RulesResponse.class).data().groups().stream()
        .flatMap(group -> group.rules().stream())
        .toList();
  }

  Rule rule(String name) {
    return rules().stream().filter(rule -> rule.name().equals(name)).findFirst().orElseThrow();
  }

  /** Returns whether a query would select any series after a time in which no metric changes. */
  boolean matches(String query, Duration later) {
    String target =
        "query?query=%s&time=%s"
            .formatted(URLEncoder.encode(query, UTF_8), Instant.now().plus(later));
    return !get(target, QueryResponse.class).data().result().isEmpty();
  }

  void awaitMatch(String query) {
    awaitMatch(query, Duration.ZERO);
  }

  void awaitMatch(String query, Duration later) {
    Deadline.await(() -> "a series matches " + query, () -> matches(query, later));
  }

  private <T extends Record> T get(String target, Class<T> type) {
    HttpResponse<String> response = http.get("/api/v1/" + target);
    assertThat(response.statusCode()).as("%s: %s", target, response.body()).isEqualTo(200);
    return Json.readResponse(response.body().getBytes(UTF_8), type);
  }

  @Override
  public void close() {
    process.close();
  }
}
