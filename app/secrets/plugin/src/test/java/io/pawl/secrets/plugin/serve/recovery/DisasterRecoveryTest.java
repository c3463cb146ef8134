// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Restoring a backup, and recovering from the loss of a quorum. */
@SuppressWarnings("NullAway.Init") // NullAway does not know that start() runs first.
@Execution(ExecutionMode.CONCURRENT)
final class DisasterRecoveryTest {
  @TempDir Path directory;
  private TestCluster cluster;
  private String ciphertext;

  private void start(String... engines) throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, engines);
    for (int version = 1; version <= 2; version++) {
      assertThat(cluster.member(0).put("a", SECRET + version).statusCode()).isEqualTo(204);
    }
    TestHttpClient member = cluster.member(cluster.size() - 1);
    assertThat(member.send("POST", "/v1/sys/mounts/transit", "{\"type\":\"transit\"}").statusCode())
        .isEqualTo(204);
    ciphertext = encrypt(member);
  }

  private static String encrypt(TestHttpClient member) {
    return member
        .send("POST", "/v1/transit/encrypt/k", "{\"plaintext\":\"aGk=\"}")
        .body()
        .replaceFirst("(?s).*(vault:v[^\"]+).*", "$1");
  }

  private void assertTransitKeyRestored(TestHttpClient member) {
    String body = Json.write(Map.of("ciphertext", ciphertext));
    assertThat(member.send("POST", "/v1/transit/decrypt/k", body).body()).contains("aGk=");
    assertThat(encrypt(member)).startsWith("vault:v2:");
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  private static void assertFullyRestored(PawlClient pawl) {
    assertThat(pawl.get("secret/a").orElseThrow().text()).isEqualTo(SECRET + 2);
    assertThat(pawl.get("secret/a", 1).orElseThrow().text()).isEqualTo(SECRET + 1);
    assertThat(pawl.keys().keys())
        .filteredOn(key -> key.origin().isEmpty())
        .extracting(KeyApi.Key::purpose)
        .containsExactlyInAnyOrder("storage", "raft");
    assertThat(pawl.put("secret/a", SECRET + 3).version()).isEqualTo(3);
    Deadline.await(
        () -> "no value is under a restored key", () -> pawl.keys().leftToReencrypt() == 0);
    assertThat(pawl.get("secret/a", 1).orElseThrow().text()).isEqualTo(SECRET + 1);
  }

  @Test
  void restoring_a_backup_creates_a_cluster_that_is_independent_of_the_original()
      throws IOException {
    start("rocksdb");
    Path backup = directory.resolve("backup");
    try (PawlClient old = cluster.client(0);
        TestNode other = new TestNode(Files.createDirectories(directory.resolve("other")))) {
      var unused = old.access().createToken("app", false, Optional.empty());
      assertThat(old.cluster().backup(backup).length()).isEqualTo(Files.size(backup));
      other.name = "m1";
      other.kek = cluster.node(0).kek;
      other.launch();
      try (PawlClient restored = other.http().pawlClient()) {
        assertThat(restored.cluster().init(backup, false).cluster())
            .isNotEqualTo(old.keys().cluster());
        assertFullyRestored(restored);
        assertTransitKeyRestored(other.http());
        assertThat(restored.access().tokens()).isEmpty();
        assertThatThrownBy(restored.cluster()::init).hasMessageContaining("ALREADY_INITIALIZED");
      }
      assertThat(old.get("secret/a").orElseThrow().text()).isEqualTo(SECRET + 2);
    }
  }

  @Test
  void a_surviving_member_recovers_into_a_new_cluster_after_the_quorum_is_lost()
      throws IOException {
    start("rocksdb", "mvstore", "rocksdb");
    assertThat(cluster.member(0).send("POST", "/v1/cluster?from=data", "").body())
        .contains("RECOVERY_REFUSED");
    try (PawlClient pawl = cluster.member(2).pawlClient()) {
      var unused = pawl.access().createToken("app", false, Optional.empty());
      assertThat(pawl.access().tokens()).hasSize(1);
    }
    cluster.stop(0);
    cluster.stop(1);
    TestDirectories.delete(cluster.node(0).data);
    cluster.start(0);
    Deadline.await(
        () -> "there is no leader", () -> cluster.member(2).status().leader().orElse("").isEmpty());

    try (PawlClient survivor = cluster.member(2).pawlClient()) {
      assertThatThrownBy(survivor.cluster()::recover).hasMessageContaining("RECOVERY_UNSAFE");
      assertThat(survivor.cluster().forceRecovery().cluster()).hasSize(32);
      assertFullyRestored(survivor);
      assertTransitKeyRestored(cluster.member(2));
      assertThat(survivor.access().tokens()).hasSize(1);
      // The wiped node has been waiting for a cluster with a leader, and joins the new one.
      cluster.awaitMembers(0, 2);
    }
    // This node still belongs to the old cluster, and must stay out of the new one.
    cluster.start(1);
    cluster.member(1).awaitNotReady("runs the successor");

    assertThat(cluster.member(2).members()).hasSize(2);
  }
}
