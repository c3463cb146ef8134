// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three members with a certificate from another CA, and clients that trust only that CA. */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PublicPortTest {
  private static final List<TestHttpClient> ports = new ArrayList<>();

  @TempDir static Path home;
  private static TestCa corporate;
  private static TestCluster cluster;
  private static Shell shell;

  @BeforeAll
  static void start() throws IOException {
    corporate = new TestCa(Files.createDirectory(home.resolve("corporate")), "corporate");
    TlsFiles files = issue(Duration.ofDays(3));
    cluster =
        new TestCluster(
            home,
            TestCluster.Kind.TLS,
            List.of(),
            node -> addPublicPort(node, files),
            "mvstore",
            "mvstore",
            "mvstore");
    String ca = corporate.file().toString();
    shell = new Shell(home, Map.of("PAWL_TLS_CA", ca, "VAULT_CACERT", ca));
  }

  /** Writes a chain that is valid for as long as its intermediate CA. */
  @CanIgnoreReturnValue
  private static TlsFiles issue(Duration validity) throws IOException {
    TestCa issuer = corporate.intermediate("issuer", validity);
    TlsFiles files = issuer.issueForServer("*.example.com");
    Files.writeString(files.certificate(), Files.readString(issuer.file()), APPEND);
    return files;
  }

  private static void addPublicPort(TestNode node, TlsFiles files) {
    int port = TestHttpClient.freePort();
    ports.add(new TestHttpClient(port, Credentials.trusting(corporate.file())));
    node.arguments =
        List.of(
            "--public-http=" + port,
            "--public-cert=" + files.certificate(),
            "--public-cert-key=" + files.key());
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @Test
  void a_client_certificate_from_the_other_ca_gains_nothing_on_any_port() {
    for (int port :
        List.of(ports.get(0).port(), cluster.node(0).port(), cluster.node(0).listen.getPort())) {
      assertThat(status(port, corporate.issue("ops"))).isEqualTo("000");
      assertThat(status(port, corporate.issueForHost("n2"))).isEqualTo("000");
    }
  }

  @Test
  void the_public_port_accepts_the_certificates_of_clients_but_not_of_members() {
    TlsFiles member = cluster.memberCa().issueForHost("n4");

    assertThat(status(ports.get(0).port(), cluster.clientCa().issue("oscar"))).isEqualTo("200");
    assertThat(status(ports.get(0).port(), member)).isEqualTo("000");
    assertThat(status(cluster.node(0).port(), member)).isEqualTo("200");
    assertThat(ports.get(0).get("/v1/status").statusCode()).isEqualTo(401);
  }

  /** Returns 000 without a response. Unlike the JDK, curl presents a certificate from any CA. */
  private static String status(int port, TlsFiles client) {
    return shell.run(
        "curl -sk -o /dev/null -w %%{http_code} --cert %s --key %s https://127.0.0.1:%d/v1/status || true"
            .formatted(client.certificate(), client.key(), port));
  }

  @Test
  void clients_do_not_learn_urls_that_they_cannot_verify() {
    assertThat(ports.get(0).get("/healthz").headers().firstValue("Pawl-Cluster").orElseThrow())
        .doesNotContain("https");
  }

  @Test
  void the_expiry_is_reported_and_a_renewal_needs_no_restart() throws IOException {
    Instant nextWeek = Instant.now().plus(Duration.ofDays(7));
    assertThat(expiry()).isBefore(nextWeek);
    assertThat(cluster.member(0).get("/metrics").body())
        .contains("pawl_certificate_expiry " + (double) expiry().getEpochSecond());

    issue(Duration.ofDays(90));

    for (TestHttpClient port : ports) {
      Deadline.await(() -> presentsChainValidAt(port, nextWeek));
    }
    assertThat(expiry()).isAfter(nextWeek);
  }

  private static boolean presentsChainValidAt(TestHttpClient port, Instant time) {
    return shell
        .run(
            "openssl s_client -connect 127.0.0.1:%d -CAfile $PAWL_TLS_CA -attime %d < /dev/null"
                .formatted(port.port(), time.getEpochSecond()))
        .contains("Verification: OK");
  }

  private static Instant expiry() {
    return cluster.member(0).status().certificateExpiry().orElseThrow();
  }

  /** Runs last, because it kills a member. */
  @Order(Integer.MAX_VALUE)
  @Test
  void both_clis_work_before_and_after_the_leader_fails() {
    int leader = cluster.leader();
    try (PawlClient operator = cluster.client(leader)) {
      String token =
          operator.access().createToken("dana", /* operator= */ true, Optional.empty()).token();
      useClis(token, leader, "before");

      cluster.kill(leader);

      useClis(token, leader, "after");
      assertThat(cluster.newClient((leader + 1) % 3).get("/v1/values/after").body())
          .as("an operator who trusts only the member CA")
          .contains("from-vault");
    }
  }

  /** Pawl's CLI tries the given member first. Vault's, which takes one address, uses the others. */
  private static void useClis(String token, int first, String secret) {
    String urls =
        IntStream.range(0, 3).mapToObj(i -> ports.get((first + i) % 3).url()).collect(joining(" "));
    shell.run(
        """
        set -e -- %s
        secret=secret/%s
        export PAWL_ADDR=$1,$2,$3 {PAWL,VAULT}_TOKEN=%s
        pawl put $secret word=from-pawl
        VAULT_ADDR=$2 vault kv get $secret | grep from-pawl
        VAULT_ADDR=$3 vault kv put $secret word=from-vault
        pawl get $secret | grep from-vault
        pawl members list | grep -i leader
        """
            .formatted(urls, secret, token));
  }
}
