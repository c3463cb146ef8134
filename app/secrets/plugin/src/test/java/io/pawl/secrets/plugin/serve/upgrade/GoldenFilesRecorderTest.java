// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.oidc.TestOpenIdProvider;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.state.GoldenHistories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records the {@link GoldenFiles} of a new cluster version. Never overwrites them. */
@Tag("golden")
final class GoldenFilesRecorderTest {
  @TempDir Path directory;

  @Test
  void record() throws IOException {
    GoldenFiles golden = GoldenFiles.of(ClusterVersion.SUPPORTED.value());
    Files.createDirectory(golden.root());
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = "mvstore";
      node.start();
      assertThat(pawl.cluster().status().clusterVersion())
          .contains(ClusterVersion.SUPPORTED.value());
      configureSingleSignOn(pawl.vaultApi());
      signInAsDelegate(node.http(), pawl.vaultApi());
      writeEveryKindOfRow(node.http(), pawl);
      String token = node.http().createToken("app").token();
      String ciphertext = encrypt(node.http(), pawl, golden);
      ClusterId cluster = node.clusterId();
      assertThat(pawl.cluster().backup(golden.backup()).length()).isPositive();
      assertThat(pawl.cluster().takeSnapshot().index()).isPositive();
      node.stop();

      Path snapshot = TestDirectories.largestFile(node.data, "snapshot\\.\\d+_\\d+");
      Files.move(snapshot, golden.snapshot());
      Files.deleteIfExists(Path.of(snapshot + ".md5"));
      // It names this machine.
      Files.delete(TestDirectories.largestFile(node.data, "in_use\\.lock"));
      Files.copy(node.kek, golden.kek());
      TestDirectories.copy(node.data, golden.data());
      try (LocalStore store = node.openStore(cluster)) {
        Files.writeString(
            golden.expectations(),
            Json.write(
                    new GoldenFiles.Expected(
                        cluster.toString(),
                        GoldenHistories.fingerprint(store),
                        backupFingerprint(store),
                        token,
                        ciphertext))
                + "\n");
      }
    }
  }

  private static String backupFingerprint(LocalStore store) {
    InMemoryMachine backup = new InMemoryMachine(Features.CATALOG);
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          if (Features.CATALOG.slices().tableOf(key).orElseThrow().isBackedUp()) {
            backup.putRow(key, row);
          }
          return true;
        });
    return GoldenHistories.fingerprint(backup);
  }

  /** Leaves the record of a person, and a login method that they have configured. */
  private static void signInAsDelegate(TestHttpClient http, VaultApiClient vault) {
    TestIssuer issuer = TestIssuer.ec("1");
    Map<String, String> config = Map.of("jwt_validation_pubkeys", issuer.pem());
    vault.write(
        "sys/policies/acl/team",
        Map.of("policy", "path \"auth/team/*\" { capabilities = [\"update\"] }"));
    vault.write("sys/auth/team", Map.of("type", "jwt"));
    vault.write("auth/team/config", config);
    vault.write(
        "auth/team/role/people",
        Map.of(
            "user_claim",
            "sub",
            "bound_audiences",
            "pawl",
            "groups_claim",
            "groups",
            "token_policies",
            "team"));
    String jwt =
        issuer.sign(
            Map.of("sub", "dana", "aud", "pawl", "exp", 1L << 40, "groups", List.of("team")));
    String token =
        http.send("POST", "/v1/auth/team/login", Json.write(Map.of("role", "people", "jwt", jwt)))
            .body()
            .replaceAll("(?s).*\"client_token\":\"([^\"]+)\".*", "$1");
    assertThat(
            http.send("POST", "/v1/auth/team/config", Json.write(config), "X-Vault-Token", token)
                .statusCode())
        .isEqualTo(204);
  }

  private void configureSingleSignOn(VaultApiClient vault) throws IOException {
    vault.write(
        "sys/auth/oidc", Map.of("type", "oidc", "config", Map.of("listing_visibility", "unauth")));
    try (TestProvider server = new TestProvider(directory)) {
      vault.write("auth/oidc/config", new TestOpenIdProvider(server).config());
    }
    vault.write(
        "auth/oidc/role/people",
        Map.of(
            "user_claim",
            "sub",
            "groups_claim",
            "groups",
            "allowed_redirect_uris",
            "https://pawl.example/"));
    vault.write("identity/group/name/team", Map.of("type", "external", "policies", "root"));
    String group = vault.read("identity/group/name/team").orElseThrow().string("id");
    String method = vault.read("sys/auth/oidc").orElseThrow().string("accessor");
    vault.write(
        "identity/group-alias",
        Map.of("name", "team", "mount_accessor", method, "canonical_id", group));
  }

  private static void writeEveryKindOfRow(TestHttpClient http, PawlClient pawl) {
    pawl.put("secret/" + GoldenFiles.VALUE, GoldenFiles.PLAINTEXT);
    pawl.put("secret/" + GoldenFiles.VALUE, "newer");
    pawl.put("secret/gone", "x");
    pawl.delete("secret/gone", Condition.NONE).orThrow();
    VaultApiClient vault = pawl.vaultApi();
    vault.write("secret/metadata/app/db", Map.of("custom_metadata", Map.of("owner", "billing")));
    vault.write(
        "sys/policies/acl/reader", Map.of("policy", "path \"kv/*\" { capabilities = [\"read\"] }"));
    vault.write("sys/mounts/kv", Map.of("type", "kv"));
    vault.write("sys/auth/token/tune", Map.of("max_lease_ttl", "90d"));
    vault.write("kv/a", Map.of("key", "value"));
    vault.write("sys/mounts/transit", Map.of("type", "transit"));
    vault.write("transit/keys/k", Map.of());
    vault.write("transit/keys/k/rotate", Map.of());
    List.of("approle", "jwt", "kubernetes")
        .forEach(type -> vault.write("sys/auth/" + type, Map.of("type", type)));
    vault.write("auth/approle/role/web", Map.of("token_policies", "reader"));
    vault.write("auth/approle/role/web/secret-id", Map.of());
    vault.write("auth/jwt/role/web", Map.of("user_claim", "sub", "bound_subject", "web"));
    vault.write(
        "auth/kubernetes/config",
        Map.of("kubernetes_host", "https://127.0.0.1", "token_reviewer_jwt", "x", "issuer", "k8s"));

    long old =
        pawl.keys().keys().stream()
            .filter(key -> key.purpose().equals("storage"))
            .findFirst()
            .orElseThrow()
            .id();
    for (Purpose purpose : List.of(Purpose.STORAGE, Purpose.RAFT)) {
      var unused = pawl.rotateKey(purpose);
    }
    Deadline.await(
        () -> "everything is re-encrypted",
        () -> pawl.keys().leftToReencrypt() == 0 && http.notReadyReason().isEmpty());
    // An erasure would compact the log.
    String retire = "/v1/keys/retire?defer_erasure=true&key=" + old;
    assertThat(http.send("POST", retire, "").statusCode()).isEqualTo(200);
  }

  private static String encrypt(TestHttpClient http, PawlClient pawl, GoldenFiles golden)
      throws IOException {
    byte[] plaintext = GoldenFiles.PLAINTEXT.getBytes(UTF_8);
    try (OutputStream file = Files.newOutputStream(golden.encryptedFile())) {
      pawl.fileCipher("transit", "k").encrypt(new ByteArrayInputStream(plaintext), file, "");
    }
    String request = Json.write(Map.of("plaintext", Base64.getEncoder().encodeToString(plaintext)));
    return http.send("POST", "/v1/transit/encrypt/k", request)
        .body()
        .replaceAll("(?s).*\"(vault:[^\"]+)\".*", "$1");
  }
}
