// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.app.docs.DevelopmentVault;
import io.pawl.app.docs.Guide;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.oidc.TestOpenIdProvider;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands in the guides. Each page gets only what it tells the reader to prepare. {@link
 * ClientsPageTest} runs the page about clients against a cluster with TLS.
 */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class GuidesTest {
  /** Held by the pages that start nodes, because they name the same ports. */
  private static final String FIXED_PORTS = "fixed ports";

  private final Closer servers = Closer.create();
  private final Map<String, String> environment = new HashMap<>();

  @TempDir private Path home;

  @AfterEach
  void stopServers() throws IOException {
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/secrets/first-steps.md",
        "docs/secrets/tls-cluster.md",
        "docs/secrets/audit-log.md",
        "docs/secrets/backup-and-restore.md",
        "docs/secrets/install.md",
        "docs/secrets/members.md",
        "docs/secrets/move-data.md",
        "docs/secrets/upgrade.md",
      })
  @ResourceLock(FIXED_PORTS)
  void starts_its_own_nodes(String page) throws IOException {
    Guide.of(page).run(shell());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/secrets/access-control.md",
        "docs/secrets/capacity.md",
        "docs/secrets/kv-mounts.md",
        "docs/secrets/monitor.md",
        "docs/secrets/rotate-keys.md",
        "docs/secrets/transit.md",
        "docs/secrets/troubleshoot.md",
      })
  void uses_a_development_node(String page) throws IOException {
    startPawl();

    Guide.of(page).run(shell());
  }

  /** The browser tests run the section about a leaver, who signs in through Keycloak. */
  @Test
  @ResourceLock(FIXED_PORTS)
  void offboard_operator_keys() throws IOException {
    Guide.of(
            "docs/secrets/offboarding.md",
            "A lost operator key",
            "A denied operator during disaster recovery",
            "A lost CA key")
        .run(shell());
  }

  @Test
  void encrypt_files() throws IOException {
    environment.put("PAWL_TOKEN", startPawl());
    shell().run("mkdir documents; echo rows | tee documents/report > db.dump");
    String checks =
        """
        cmp db.dump restored.dump
        PAWL_TOKEN=$nightly pawl decrypt --key backups --in documents.tar.pawl || true
        """;

    assertThat(Guide.of("docs/secrets/encrypt-files.md").runThen(shell(), checks))
        .contains("NOT_PERMITTED: nightly ");
  }

  @Test
  @ResourceLock(FIXED_PORTS)
  void certificates() throws IOException {
    Guide.of("docs/guides/certificates.md")
        .andThen(Guide.of("docs/secrets/certificates.md"))
        .run(shell());
  }

  @Test
  @ResourceLock(FIXED_PORTS)
  void kek() throws IOException {
    startVault();

    Guide.of("docs/guides/kek.md").andThen(Guide.of("docs/secrets/kek.md")).run(shell());
  }

  @Test
  void migrate_from_vault() throws IOException {
    startPawl();
    startVault();
    shell()
        .run(
            """
            vault secrets enable -path=team kv-v2
            timeout 60 sh -c 'until vault kv put team/db password=s3cret; do sleep 0.1; done'
            """);

    Guide.of("docs/secrets/migrate-from-vault.md").run(shell());
  }

  @Test
  void login() throws IOException {
    startPawl();
    try (Kubernetes kubernetes = new Kubernetes(shell());
        TestProvider provider = new TestProvider(home)) {
      prepareServiceAccounts(kubernetes);
      prepareIssuer(provider);

      Guide.of("docs/secrets/login.md").run(shell());
    }
  }

  @Test
  void single_sign_on_without_terraform() throws IOException {
    startPawl();
    try (TestProvider provider = new TestProvider(home)) {
      var unused = new TestOpenIdProvider(provider);
      environment.put("ISSUER_URL", provider.endpoint("").url());
      Files.writeString(home.resolve("issuer-ca.pem"), provider.endpoint("").caPem());
      Files.writeString(home.resolve("client-secret"), TestOpenIdProvider.CLIENT_SECRET);

      Guide.of("docs/secrets/single-sign-on.md", "Configure Pawl without Terraform").run(shell());
    }
  }

  private void prepareServiceAccounts(Kubernetes kubernetes) throws IOException {
    kubernetes.createServiceAccount("billing");
    kubernetes.createServiceAccount("reviewer");
    kubernetes.bind("system:auth-delegator", "User", "system:serviceaccount:default:reviewer");
    environment.put("KUBERNETES_URL", kubernetes.url());
    Files.copy(kubernetes.ca(), home.resolve("ca.crt"));
    Files.writeString(home.resolve("reviewer.jwt"), kubernetes.token("reviewer", kubernetes.url()));
    Files.writeString(home.resolve("pod.jwt"), kubernetes.token("billing", "pawl"));
  }

  private void prepareIssuer(TestProvider provider) throws IOException {
    TestIssuer issuer = TestIssuer.ec("ci");
    String url = provider.endpoint("").url();
    provider.on(
        "/.well-known/openid-configuration",
        TestProvider.reply(200, Map.of("issuer", url, "jwks_uri", url + "/keys")));
    provider.on("/keys", TestProvider.reply(200, Map.of("keys", List.of(issuer.jwk()))));
    Map<String, Object> claims = new HashMap<>(Map.of("iss", url, "sub", "job", "aud", "pawl"));
    claims.putAll(Map.of("repository", "shop/billing", "ref", "release/1"));
    claims.put("exp", Instant.now().getEpochSecond() + 3600);
    environment.put("ISSUER_URL", url);
    Files.writeString(home.resolve("issuer-ca.pem"), provider.endpoint("").caPem());
    Files.writeString(home.resolve("job.jwt"), issuer.sign(claims));
  }

  /** Starts one node without TLS, points both CLIs at it, and returns an operator's token. */
  @CanIgnoreReturnValue
  private String startPawl() throws IOException {
    TestNode node = new TestNode(Files.createDirectory(home.resolve("node"))).start();
    servers.register(node::close);
    String url = node.http().url();
    String token = Servers.createRootToken(node.http());
    environment.putAll(Map.of("PAWL_ADDR", url, "VAULT_ADDR", url, "VAULT_TOKEN", token));
    return token;
  }

  private void startVault() {
    DevelopmentVault vault = servers.register(new DevelopmentVault(shell()));
    environment.putAll(vault.environment());
  }

  private Shell shell() {
    // The vault CLI keeps its token in the home directory, and mktemp honors TMPDIR.
    environment.putAll(Map.of("HOME", home.toString(), "TMPDIR", home.toString()));
    return new Shell(home, Map.copyOf(environment));
  }
}
