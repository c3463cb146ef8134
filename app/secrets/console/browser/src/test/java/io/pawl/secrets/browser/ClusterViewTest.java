// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

@Tag("long")
final class ClusterViewTest extends ConsoleTest {
  private static final Duration TWO_POLLS = Duration.ofSeconds(4);

  @Test
  void the_failure_of_each_member_is_reported_with_a_remedy(@TempDir Path directory)
      throws IOException {
    try (TestCluster three =
        new TestCluster(directory, TestCluster.Kind.AUDITED, "rocksdb", "rocksdb", "mvstore")) {
      String token = three.node(0).http().createToken("viewer").token();
      signIn(three.node(1).http(), "cluster", token);
      browser.awaitText("Healthy", "3 of 3", "Tolerates 1 failure", "Traffic on n2", "In sync");
      assertThat(browser.texts("td .badge"))
          .containsExactlyInAnyOrder("leader", "follower", "follower");
      assertThat(browser.text()).contains("Revision").doesNotContain("Write requests");
      browser.review("cluster");

      three.node(2).stop();
      browser.awaitText("n3 is unreachable", "pawl members remove n3", "Needs attention", "2 of 3");
      browser.review("cluster-degraded");

      three.node(1).stop();
      browser.awaitText("This member is not responding", "out of date");
      browser.review("cluster-unreachable");

      browser.click("Open the console on n1");
      browser.type("Token", token, Keys.ENTER);
      browser.awaitText("The cluster has no quorum", "pawl recover", "1 of 3");
      browser.review("cluster-no-quorum");

      three.node(1).launch();
      three.node(2).launch();
      browser.click("Live updates");
      browser.awaitText("Healthy", "3 of 3");

      // Signing in to n1 has not replaced the cookie of n2, which is on the same host.
      browser.open(three.node(1).http().url() + "/ui/#/cluster");
      browser.awaitText("Traffic on n2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                        | An upgrade is pending
          {supported_version: 1}                    |
          {supported_version: 1, version: "1.0.0"}  | The members run different releases
          {state: "down", supported_version: null}  | n3 is unreachable
          {supported_version: 1, role: "damaged"}   | n3 is suspended
          {supported_version: 1, waiting: "No KEK"} | n3 is not ready
          {supported_version: 1, applied: 3999}     | n3 is lagging
          {supported_version: 1, warnings: [{kind: "disk_space_low"}]} | n3 is running out of disk space
          {supported_version: 1, warnings: [{kind: "backup_failing"}]} | The backups of n3 are failing
          {supported_version: 1, warnings: [{kind: "too_few_members"}]} | The cluster has too few members
          {supported_version: 1, warnings: [{kind: "of_a_later_release"}]} | n3 needs attention
          {supported_version: 1, warnings: [{kind: "member_unreachable"}]} |
          """)
  void each_condition_of_a_member_has_its_warning(String difference, @Nullable String warning) {
    browser.open(api().url());
    // The reports start from a real one, so that the test notices if a field is renamed.
    String script =
        """
        const real = JSON.parse(arguments[0]);
        const report = (name, role, difference) => ({
          ...real, name, role, version: "1.1.0", applied: 5000, committed: 5000,
           supported_version: real.supported_version + 1, ...difference,
        });
        const members = [report("n1", "leader"), report("n2", "follower"), report("n3", "follower", %s)];
        return import("./cluster/health.js").then(({assess}) => assess(members).warnings.map(it => it.title));
        """;

    assertThat(browser.run(script.formatted(difference), api().get("/v1/status").body()))
        .isEqualTo(Stream.ofNullable(warning).toList());
  }

  @Test
  void the_charts_show_requests_and_failures_but_not_the_polling() {
    signIn("cluster");
    browser.awaitText("All0/s Failed0/s", "Median–", "No requests in the last ");

    browser.await(
        "the charts show traffic",
        () -> {
          api().get("/v1/values/missing");
          return browser.texts("figcaption b").stream().allMatch(it -> it.matches(".*[1-9].*"));
        });

    browser.awaitText("All0/s Failed0/s");
  }

  @Test
  void polling_is_not_audited_and_stops_while_the_tab_is_hidden() throws IOException {
    signIn("cluster");
    browser.awaitText("Healthy");
    List<String> before = audited();

    browser.setHidden(true);
    browser.awaitTimer(Duration.ofSeconds(1));
    var unused = browser.drainRequests();
    browser.awaitTimer(TWO_POLLS);
    assertThat(browser.drainRequests()).isEmpty();

    browser.setHidden(false);
    browser.await(
        "polling resumes", () -> browser.drainRequests().contains(api().url() + "/metrics"));
    assertThat(audited()).isEqualTo(before);
  }

  @Test
  void polling_stops_at_the_first_denial() {
    signIn(api(), "cluster", api().createToken("mallory").token());
    browser.awaitText("Healthy");

    operator.access().deny("mallory");
    browser.awaitText("lost all its permissions");
    var unused = browser.drainRequests();
    browser.awaitTimer(TWO_POLLS);

    assertThat(browser.drainRequests()).isEmpty();
  }

  @Test
  void a_token_with_a_use_limit_is_not_spent_on_polling() {
    signIn(api(), "cluster", createToken(Map.of("policies", "default", "num_uses", 10)));
    browser.awaitText("Healthy", "Token with a use limit");

    var unused = browser.drainRequests();
    browser.awaitTimer(TWO_POLLS);

    assertThat(browser.drainRequests()).isEmpty();
  }

  @Test
  void a_node_without_a_cluster_says_how_to_initialize_one(@TempDir Path directory)
      throws IOException {
    try (TestNode node = new TestNode(directory)) {
      node.launch();
      browser.open(node.http().url());
      browser.click("Continue without a token");
      browser.awaitText("pawl init");
      browser.review("cluster-uninitialized");

      node.http().send("POST", "/v1/cluster?from=new", "");
      node.http().awaitReady();
      browser.click("Retry");
      browser.awaitText("Healthy", "1 of 1");
    }
  }
}
