// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.Login;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.TransitCipher;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.plugin.harness.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The Java client's logins and transit requests, against a node with TLS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class JavaClientTest {
  private TestCluster cluster;
  private PawlClient operator;
  private VaultApiClient admin;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore");
    operator = cluster.client(0);
    admin = operator.vaultApi();
    admin.write(
        "sys/policies/acl/app",
        Map.of(
            "policy",
            """
        path "secret/*" { capabilities = ["create", "read", "update", "list"] }
        """));
    admin.write("secret/data/db", Map.of("data", Map.of("password", "s3cret")));
    admin.write("sys/auth/approle", Map.of("type", "approle"));
  }

  @AfterAll
  void stop() throws IOException {
    operator.close();
    cluster.close();
  }

  private PawlClient connect(Login login) {
    return PawlClient.connect(
        ClientSettings.of(cluster.member(0).url(), cluster.memberCa().file()).withLogin(login));
  }

  private Login appRole(String name) {
    String role = "auth/approle/role/" + name;
    admin.write(role, Map.of("token_policies", "app"));
    return Login.appRole(
        admin.read(role + "/role-id").orElseThrow().string("role_id"),
        admin.write(role + "/secret-id", Map.of()).string("secret_id"));
  }

  private static VaultApiClient.Data tokenOf(PawlClient pawl) {
    return pawl.vaultApi().read("auth/token/lookup-self").orElseThrow();
  }

  private void revokeTokenOf(PawlClient pawl) {
    operator.access().revokeToken(tokenOf(pawl).string("accessor"));
  }

  private static void assertReadsThePassword(PawlClient pawl) {
    assertThat(pawl.get("secret/db").orElseThrow().field("password")).contains("s3cret");
  }

  @Test
  void reads_writes_and_watches_survive_the_revocation_of_the_token() {
    try (PawlClient pawl = connect(appRole("revoked"))) {
      revokeTokenOf(pawl);
      assertReadsThePassword(pawl);

      revokeTokenOf(pawl);
      long revision = pawl.put("secret/watched/a", "1").revision();
      Iterator<PawlClient.Event> events = pawl.watch("secret/watched/", revision - 1).iterator();
      assertThat(events.next().version()).isEqualTo(1);

      revokeTokenOf(pawl);
      operator.put("secret/watched/a", "2");
      assertThat(events.next().version()).isEqualTo(2);
    }
  }

  @Test
  void a_denial_causes_no_new_login() {
    try (PawlClient pawl = connect(appRole("denied"))) {
      String accessor = tokenOf(pawl).string("accessor");
      assertThatThrownBy(() -> pawl.vaultApi().delete("sys/policies/acl/app"))
          .hasMessageStartingWith("NOT_PERMITTED");
      assertThat(tokenOf(pawl).string("accessor")).isEqualTo(accessor);
    }
  }

  @Test
  void a_wrong_credential_fails_the_request_and_is_not_quoted() {
    try (PawlClient pawl = connect(Login.appRole("unknown", "s3cret"))) {
      assertThatThrownBy(() -> pawl.get("secret/db"))
          .hasMessageStartingWith("LOGIN_FAILED")
          .hasMessageNotContaining("s3cret");
    }
  }

  @Test
  void a_jwt_logs_in_at_any_path_and_its_token_is_renewed() {
    TestIssuer issuer = TestIssuer.ec("key");
    admin.write("sys/auth/ci", Map.of("type", "jwt"));
    admin.write("auth/ci/config", Map.of("jwt_validation_pubkeys", issuer.pem()));
    admin.write(
        "auth/ci/role/deploy",
        Map.of("role_type", "jwt", "user_claim", "sub", "bound_subject", "job", "token_ttl", "3s"));
    String jwt = issuer.sign(Map.of("sub", "job", "exp", 1L << 40));

    try (PawlClient pawl = connect(Login.jwt("deploy", () -> jwt).at("ci/"))) {
      Deadline.await(() -> "the token is renewed", () -> lifetimeOf(tokenOf(pawl)).toSeconds() > 3);
    }
  }

  private static Duration lifetimeOf(VaultApiClient.Data token) {
    return Duration.between(
        Instant.parse(token.string("issue_time")), Instant.parse(token.string("expire_time")));
  }

  @Test
  void each_kubernetes_login_reads_the_token_file(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("token");
    try (TestProvider kubernetes = new TestProvider(directory);
        PawlClient pawl = connect(Login.kubernetes("app", file))) {
      kubernetes.on(
          TestProvider.TOKEN_REVIEWS, TestProvider.reviewed("system:serviceaccount:shop:app"));
      Endpoint server = kubernetes.endpoint("");
      admin.write("sys/auth/kubernetes", Map.of("type", "kubernetes"));
      admin.write(
          "auth/kubernetes/config",
          Map.of("kubernetes_host", server.url(), "kubernetes_ca_cert", server.caPem()));
      admin.write(
          "auth/kubernetes/role/app",
          Map.of(
              "bound_service_account_names",
              "app",
              "bound_service_account_namespaces",
              "shop",
              "token_policies",
              "app"));
      assertThatThrownBy(() -> pawl.get("secret/db")).hasMessageStartingWith("FILE_UNREADABLE");

      for (String jwt : List.of("the.first.jwt", "the.rotated.jwt")) {
        Files.writeString(file, jwt + "\n");
        assertReadsThePassword(pawl);
        assertThat(kubernetes.requests.get(kubernetes.requests.size() - 1).body()).contains(jwt);
        revokeTokenOf(pawl);
      }
    }
  }

  @Test
  void only_the_transit_key_that_encrypted_a_message_decrypts_it() {
    admin.write("sys/mounts/transit", Map.of("type", "transit"));
    admin.write("transit/keys/a", Map.of());
    admin.write("transit/keys/b", Map.of());
    TransitCipher cipher = operator.transitCipher("transit", "a");

    for (byte[] plaintext : List.of(new byte[0], new byte[] {0, -1})) {
      String ciphertext = cipher.encrypt(plaintext);
      assertThat(cipher.decrypt(ciphertext)).isEqualTo(plaintext);
      assertThatThrownBy(() -> operator.transitCipher("transit", "b").decrypt(ciphertext))
          .isInstanceOf(Fault.class);
    }
  }
}
