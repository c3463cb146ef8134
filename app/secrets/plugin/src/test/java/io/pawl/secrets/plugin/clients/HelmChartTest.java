// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.app.docs.Guide;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the chart's values, and its objects against a real API server. It runs no pods. */
@Tag("clients")
final class HelmChartTest {
  private static final String RENDER =
      "helm get values pawl -n pawl -o yaml | helm template pawl app/secrets/deploy/chart -n pawl -f - ";
  private static final String ALL_OPTIONS =
      "-f app/secrets/plugin/src/test/resources/chart-options.yaml ";

  private static final ResourceStack resources = new ResourceStack();

  @TempDir static Path home;
  private static Shell shell;

  @BeforeAll
  static void install() throws IOException {
    Path kubeconfig = home.resolve("kubeconfig");
    shell = new Shell(home, Map.of("KUBECONFIG", kubeconfig.toString(), "HOME", home.toString()));
    Kubernetes api = resources.add(new Kubernetes(shell));
    Files.writeString(kubeconfig, api.kubeconfig());
    Files.createSymbolicLink(home.resolve("app"), Path.of("../..").toRealPath());

    shell.run(commands("Create the Secrets"));
    assertThat(shell.run(commands("Install the chart")))
        .contains("pawl init", "--set-string config.database=")
        .doesNotContainIgnoringCase("warning");
  }

  @AfterAll
  static void stop() {
    resources.close();
  }

  /** Returns the code blocks in a section of the guide, as a script. */
  private static String commands(String heading) {
    return Guide.of("docs/secrets/kubernetes.md", heading).steps().stream()
        .map(Guide.Step::commands)
        .collect(joining("", "set -eo pipefail\n", ""));
  }

  @Test
  void every_object_passes_strict_validation_and_the_restricted_pod_security_level() {
    String apply =
        " | kubectl -n pawl apply --server-side --force-conflicts --validate=strict --dry-run=server -f -";
    String strict = "set -o pipefail; " + RENDER;
    shell.run("kubectl label namespace pawl pod-security.kubernetes.io/warn=restricted");
    shell.run(
        "kubectl create -f app/secrets/plugin/src/test/resources/servicemonitor-crd.yaml && kubectl wait --for condition=established crd --all");
    String[] optional = {"clusterrolebinding", "ingress", "networkpolicy", "servicemonitor"};
    String mesh = "--set plainHttp=true,publicTlsSecret=,service.type=ClusterIP";

    assertThat(shell.run(strict + apply))
        .contains("statefulset", "poddisruptionbudget")
        .doesNotContain(optional)
        .doesNotContain("Warning");
    for (String values : List.of(ALL_OPTIONS, ALL_OPTIONS + mesh)) {
      assertThat(shell.run(strict + values + apply)).contains(optional).doesNotContain("Warning");
    }
    assertThat(shell.run(strict + ALL_OPTIONS + apply + " -o yaml"))
        .contains("owner: platform", "team: security", "priorityClassName: critical", "/etc/hsm")
        .contains("type: LoadBalancer", "release: monitoring", "cidr: 10.0.0.0/8");
    assertThat(shell.run(strict + "--set podSecurityContext.runAsNonRoot=false" + apply))
        .contains("would violate PodSecurity");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "image.repository",
        "kekSecret",
        "tlsSecret",
        "operators",
        "ingress.host",
        "publicTlsSecret",
        "serviceMonitor.tokenSecret"
      })
  void a_missing_value_is_named(String value) {
    assertThat(shell.run("! " + RENDER + ALL_OPTIONS + "--set " + value + "=null"))
        .contains("Set " + value + " to");
  }

  @ParameterizedTest
  @CsvSource({
    "backup.claim=a, backup",
    "config.shutdown-dealy=5s, shutdown-dealy",
    "backups.claims=a, claims",
    "resources.limit.cpu=1, limit",
    "service.type=Nodeport, NodePort",
    "networkPolicy.clients[0].podSelector.matchLabel.a=b, matchLabels",
    "plainHttp=no, boolean"
  })
  void a_typo_is_rejected(String value, String hint) {
    assertThat(shell.run("! " + RENDER + "--set " + value)).contains("schema", hint);
  }

  /** Kubernetes and Helm have units and formats that {@code pawl serve} does not accept. */
  @ParameterizedTest
  @CsvSource({
    "auditLogSize, 1Gi, 1g",
    "auditLogSize, none, ''",
    "backups.interval, 1h30m, 90m",
    "config.audit-log-size, 1.5g, 1500m",
    "config.backup-interval, daily, 1d",
    "config.backup-keep, 0, 1",
    "config.reserve, 512Mi, 536870912",
    "config.scrub-interval, 0s, 1s",
    "config.shutdown-delay, 10, 10s",
    "config.shutdown-delay, 0, 0s",
    "config.snapshot-every, 100k, 100000"
  })
  void a_malformed_quantity_is_rejected(String key, String malformed, String valid) {
    String render = RENDER + "--set " + key + "=";

    assertThat(shell.run("! " + render + malformed)).contains("schema");
    assertThat(shell.run(render + valid)).contains("kind: StatefulSet");
  }

  /** YAML or {@code --set} would read each of these IDs as a number. */
  @ParameterizedTest
  @ValueSource(strings = {"1234567890123456", "0123456701234567", "1e00000000000012"})
  void the_database_id_reaches_the_nodes_unchanged_or_is_rejected(String id) {
    String fromFile = RENDER + "-f <(echo 'config: {database: %s}')";
    String option = "database = " + id + "\\n";

    assertThat(shell.run(RENDER + "--set-string config.database=" + id)).contains(option);
    assertThat(shell.run(fromFile.formatted('"' + id + '"'))).contains(option);
    assertThat(shell.run("! " + fromFile.formatted(id))).contains("schema", "string");
    assertThat(shell.run(RENDER + "--set config.database=" + id + " || true"))
        .containsAnyOf(option, "schema");
  }

  @Test
  void the_database_id_is_validated_and_can_be_cleared() {
    String upgrade =
        "helm upgrade pawl app/secrets/deploy/chart -n pawl --reuse-values --set-string config.database=";
    String options = "kubectl -n pawl get statefulset/pawl -o jsonpath={..annotations}";

    assertThat(shell.run("! " + upgrade + "0123456789abcdef".repeat(2))).contains("schema");

    assertThat(shell.run(upgrade + "0123456789abcdef")).doesNotContain("config.database");
    assertThat(shell.run(options)).contains("database = 0123456789abcdef");

    assertThat(shell.run(upgrade)).contains("--set-string config.database=");
    assertThat(shell.run(options)).contains("data = ").doesNotContain("database");
  }

  @Test
  void the_plain_port_stays_inside_the_cluster() {
    assertThat(shell.run("! " + RENDER + "--set plainHttp=true,service.type=NodePort"))
        .contains("without TLS");
  }

  @Test
  void a_network_policy_without_clients_admits_only_members() {
    assertThat(shell.run(RENDER + ALL_OPTIONS + "--set-json networkPolicy.clients=[]"))
        .containsOnlyOnce("- from:");
  }

  @Test
  void backups_are_on_by_default() {
    assertThat(shell.run(RENDER)).contains("backup-dir = ", "backup-keep = 8");
    assertThat(shell.run(RENDER + "--set backups.enabled=false")).doesNotContain("backup-");
  }

  @Test
  void a_kek_in_aws_kms_needs_no_secret() {
    String arn = "arn:aws:kms:eu-west-1:111122223333:key/1";
    String values = "--set kekSecret=,serviceAccountAnnotations.role-arn=pawl,config.kek=" + arn;

    assertThat(shell.run(RENDER + values))
        .contains("kek = " + arn, "role-arn: pawl")
        .doesNotContain("name: kek");
  }

  @Test
  void the_chart_and_the_image_have_the_version_of_this_build() {
    String version = shell.run("grep -m1 -oP '(?<=<version>)[^<]+' app/pom.xml");

    assertThat(Path.of("../deploy/chart/Chart.yaml")).content().contains("appVersion: " + version);
    assertThat(Path.of("../deploy/Containerfile")).content().contains("ARG VERSION=" + version);
  }

  @Test
  void changing_the_configuration_restarts_the_pods_but_scaling_does_not() {
    String annotation = RENDER + "%s | grep pawl/config:";
    String installed = shell.run(annotation.formatted(""));

    assertThat(shell.run(annotation.formatted("--set replicas=5"))).isEqualTo(installed);
    assertThat(shell.run(annotation.formatted("--set podAnnotations.pawl/config=x")))
        .isEqualTo(installed);
    assertThat(shell.run(annotation.formatted("--set config.store=mvstore")))
        .isNotEqualTo(installed);
  }

  @Test
  void the_members_may_review_tokens_only_if_the_kubernetes_login_is_enabled() {
    assertThat(shell.run(RENDER)).doesNotContain("system:auth-delegator");
    assertThat(shell.run(RENDER + "--set kubernetesLogin=true")).contains("system:auth-delegator");
  }
}
