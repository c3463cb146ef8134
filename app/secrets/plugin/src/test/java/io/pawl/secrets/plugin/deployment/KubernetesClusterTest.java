// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.secrets.plugin.deployment.HelmRelease.inApplication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follows the Kubernetes guide. The tests share one installation, which each leaves healthy. */
@Tag("deployment")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KubernetesClusterTest {
  private static final List<String> PODS = List.of("pawl-0", "pawl-1", "pawl-2");
  private static final String EVICT_PAWL_0 =
      """
      kubectl create --raw /api/v1/namespaces/pawl/pods/pawl-0/eviction -f - \\
        <<<'{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "pawl-0"}}'
      """;
  private static final ResourceStack resources = new ResourceStack();

  @TempDir static Path home;
  private static HelmRelease release;
  private static Workstation workstation;
  private static SteadyWrites writes;

  @BeforeAll
  static void install() throws IOException {
    release = resources.add(new HelmRelease(home));
    workstation = release.workstation();
    workstation.run(kubernetesGuide("docker build"));
    release.install("");
    release.setDatabaseId();
    writes = new SteadyWrites(release);
  }

  @AfterEach
  void assertThatTheClusterServes() {
    PODS.forEach(release::awaitReady);
    assertThat(release.operate("pawl get secret/app/db/password")).isEqualTo("s3cret");
  }

  @AfterAll
  static void uninstall() {
    resources.close();
  }

  @Test
  void a_member_has_no_privileges_and_only_its_own_key() {
    for (String pod : PODS) {
      assertThat(release.exec(pod, "cat /proc/1/status"))
          .contains("Name:\tjava", "Uid:\t10001", "CapBnd:\t0000000000000000", "Seccomp:\t2");
      assertHoldsOnlyItsOwnKey(pod);
    }
  }

  @Test
  void an_application_logs_in_with_its_service_account() {
    workstation.run(kubernetesGuide("kubernetesLogin=true"));
    release.operate(kubernetesGuide("pawl auth add"));

    assertThat(workstation.run(kubernetesGuide("pawl login"))).endsWith("s3cret");

    String otherAudience =
        "! pawl login kubernetes --role billing --in /var/run/secrets/kubernetes.io/serviceaccount/token";
    assertThat(workstation.run(inApplication(otherAudience))).contains("permission denied");
  }

  @RepeatedTest(5)
  void a_rollout_fails_no_write() {
    List<String> members = release.memberIds();
    List<String> pods = podUids();

    writes.assertUndisturbedBy(
        "Rollout", () -> workstation.run(kubernetesGuide("rollout restart")));

    assertThat(podUids()).doesNotContainAnyElementsOf(pods);
    assertThat(release.memberIds()).isEqualTo(members);
    assertThat(release.exec("pawl-0", "grep -m1 app/db/password /var/log/pawl/audit.log"))
        .as("the audit log from before the restart")
        .contains("PUT");
  }

  /** Also a positive control of {@link SteadyWrites}. */
  @Test
  void killing_every_pod_fails_writes_until_the_same_members_return() {
    List<String> members = release.memberIds();
    List<String> killed = podUids();
    // The grace period is shorter than the shutdown delay, so the kubelet sends SIGKILL.
    Runnable outage =
        () -> {
          // The replacements have the same names, so only the UIDs show that the pods are gone.
          release.kubectl("delete pods --all --grace-period 1 --wait=false");
          await(release::describe, () -> Collections.disjoint(podUids(), killed));
          PODS.forEach(release::awaitReady);
        };

    assertThatThrownBy(() -> writes.assertUndisturbedBy("Deliberate outage", outage))
        .hasMessageContaining("failed writes");

    assertThat(release.memberIds()).isEqualTo(members);
  }

  @Test
  void the_writer_notices_the_writes_that_a_restore_discards() {
    release.operate("pawl backup create earlier.backup");
    Runnable restore =
        () ->
            release.operate("pawl restore earlier.backup --yes --keep-tokens --save later.backup");

    assertThatThrownBy(() -> writes.assertUndisturbedBy("Deliberate loss", restore))
        .hasMessageContaining("lost writes");
  }

  @Test
  void a_pod_that_has_lost_its_volume_joins_once_its_member_is_removed() {
    List<String> before = release.memberIds();

    writes.assertUndisturbedBy(
        "Lost volume",
        () -> {
          workstation.run(kubernetesGuide("delete pvc data-pawl-1"));
          awaitNameTaken("pawl-1");
          release.operate(kubernetesGuide("pawl members remove pawl-1"));
          release.awaitReady("pawl-1");
        });

    assertThat(release.memberIds())
        .hasSize(3)
        .contains(before.get(0), before.get(2))
        .doesNotContain(before.get(1));
  }

  @Test
  void a_wrong_data_path_stops_its_rollout_and_replaces_no_member() {
    List<String> members = release.memberIds();

    writes.assertUndisturbedBy(
        "Wrong data path",
        () -> {
          workstation.run(
              "helm upgrade pawl app/secrets/deploy/chart -n pawl --reuse-values --set config.data=/tmp/data");
          try {
            awaitNameTaken("pawl-2");
          } finally {
            workstation.run("REVISION=0\n" + kubernetesGuide("helm rollback"));
          }
        });

    assertThat(release.memberIds()).isEqualTo(members);
  }

  private static void awaitNameTaken(String pod) {
    await(
        release::describe,
        () ->
            release
                .kubectl("logs %s -c pawl || true".formatted(pod))
                .contains("MEMBER_DATA_MISSING"));
  }

  @Test
  void the_last_member_recovers_the_cluster_under_a_new_id() {
    loseVolumes(List.of("pawl-1", "pawl-2"));

    String recovered = release.operate("pawl recover --force");

    workstation.run(Workstation.assignDatabaseId(recovered) + kubernetesGuide("delete pods"));
    PODS.forEach(release::awaitReady);
    assertThat(release.memberIds()).hasSize(3);
  }

  @Test
  void after_the_loss_of_all_volumes_a_restore_needs_the_id_to_be_cleared() {
    String restore = "pawl init --from all.backup --keep-tokens --timeout 2m";
    release.operate("pawl backup create all.backup");
    loseVolumes(PODS);
    assertThat(release.operate("! " + restore)).contains("ALREADY_INITIALIZED");

    workstation.run("DATABASE=\n" + kubernetesGuide("delete pods"));
    release.kubectl("wait pod/pawl-0 --for create --timeout 2m");
    release.operate(restore);

    PODS.forEach(release::awaitReady);
    release.setDatabaseId();
  }

  private static void loseVolumes(List<String> pods) {
    pods.forEach(pod -> release.kubectl("delete pvc --wait=false data-" + pod));
    release.kubectl("delete pod " + String.join(" ", pods));
    pods.forEach(pod -> release.kubectl("wait --for create --timeout 2m pod/" + pod));
  }

  /** The second repetition reuses the removed member's name, certificate and audit volume. */
  @RepeatedTest(2)
  void scaling_fails_no_write_and_restarts_no_other_pod() {
    List<String> members = release.memberIds();
    List<String> pods = podUids();

    writes.assertUndisturbedBy("Scaling up", () -> release.operate(kubernetesGuide("replicas=4")));
    assertThat(release.memberIds()).hasSize(4).containsAll(members);

    workstation.run(kubernetesGuide("pawl certs renew"));
    assertThat(release.kubectl("describe secret pawl-tls")).contains("pawl-3.key");

    writes.assertUndisturbedBy(
        "Scaling down", () -> release.operate(kubernetesGuide("replicas=3")));
    assertThat(release.memberIds()).isEqualTo(members);
    assertThat(podUids()).isEqualTo(pods);
  }

  @Test
  void a_mistyped_option_changes_nothing() {
    String versions = "get statefulset/pawl configmap/pawl -o jsonpath={..generation}{..data}";
    String before = release.kubectl(versions);

    assertThat(
            workstation.run(
                "! helm upgrade pawl app/secrets/deploy/chart -n pawl --reuse-values --set config.stor=mvstore"))
        .contains("schema", "'stor'");

    assertThat(release.kubectl(versions)).isEqualTo(before);
  }

  @Test
  void a_wrong_value_stops_only_the_first_pod_of_its_rollout() {
    workstation.run(
        "helm upgrade pawl app/secrets/deploy/chart -n pawl --reuse-values --set config.store=rockdb");
    try {
      await(
          release::describe,
          () -> release.kubectl("logs pawl-2 -c pawl || true").contains("rockdb"));

      assertThat(workstation.run("! " + EVICT_PAWL_0)).contains("disruption budget");
      // By then, the kubelet of .ci/platform has updated the files that come from a ConfigMap.
      release.kubectl(
          "wait pod/pawl-2 --for 'jsonpath={.status.containerStatuses[0].restartCount}=2' --timeout 2m");
      String container = containerId("pawl-0");
      release.exec("pawl-0", "kill 1");

      await(release::describe, () -> !containerId("pawl-0").equals(container));
      release.awaitReady("pawl-0");
      release.operate("pawl put secret/during-rollout field=value");
    } finally {
      // To Helm, revision 0 is the previous one.
      workstation.run("REVISION=0\n" + kubernetesGuide("helm rollback"));
    }
  }

  @Test
  void a_renewed_certificate_takes_effect_without_a_restart() throws IOException {
    String container = containerId("pawl-1");
    String before = presentedCertificate("pawl-1");

    workstation.run(kubernetesGuide("pawl certs renew"));

    String renewed = Files.readString(home.resolve("certs/pawl-1.pem"));
    assertThat(before).doesNotContain(renewed);
    await(release::describe, () -> presentedCertificate("pawl-1").contains(renewed));
    assertThat(containerId("pawl-1")).isEqualTo(container);
  }

  /** Runs last, because the other tests update the Secret that this one replaces. */
  @Order(Integer.MAX_VALUE)
  @Test
  void the_certificates_can_come_from_standard_tls_secrets() throws IOException {
    TlsFiles files = new TestCa(home, "corporate").issueForHost("pawl.example.com");
    Files.copy(files.certificate(), home.resolve("public.pem"));
    Files.copy(files.key(), home.resolve("public.key"));
    workstation.run("pawl certs renew certs pawl-2");
    for (String pod : PODS) {
      release.kubectl(
          "create secret tls %1$s-tls --cert certs/%1$s.pem --key certs/%1$s.key".formatted(pod));
    }

    workstation.run(kubernetesGuide("podTlsSecrets=true"));
    // On a contributor's cluster, a load balancer could face the internet.
    workstation.run(kubernetesGuide("publicTlsSecret=").replace("LoadBalancer", "ClusterIP"));

    assertThat(presentedCertificate("pawl-2"))
        .contains(Files.readString(home.resolve("certs/pawl-2.pem")));
    PODS.forEach(KubernetesClusterTest::assertHoldsOnlyItsOwnKey);
    workstation.run("kubectl cp corporate.pem billing/billing:/tmp/corporate.pem");
    String console =
        "curl -fsS --cacert /tmp/corporate.pem --connect-to ::pawl.pawl.svc: https://pawl.example.com/ui/";
    assertThat(workstation.run(inApplication(console))).contains("<html");
  }

  private static void assertHoldsOnlyItsOwnKey(String pod) {
    String keys = "grep -Rl --exclude=.new --exclude-dir=public-tls 'PRIVATE KEY' /etc/pawl";

    assertThat(release.exec(pod, keys)).isEqualTo("/etc/pawl/tls/%s.key\n", pod);
  }

  private static String presentedCertificate(String pod) {
    return release.exec(
        pod, "curl -sS --insecure --write-out %{certs} https://127.0.0.1:8200/healthz");
  }

  private static String containerId(String pod) {
    return release.kubectl(
        "get pod " + pod + " -o jsonpath={.status.containerStatuses[0].containerID}");
  }

  private static List<String> podUids() {
    return release
        .kubectl("get pods --no-headers -o custom-columns=:metadata.uid")
        .lines()
        .toList();
  }

  private static String kubernetesGuide(String excerpt) {
    return workstation.kubernetesGuide(excerpt);
  }
}
