// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.ports.peers.RowCount;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real members below their reserve, which most tests raise instead of filling a disk. */
@Execution(ExecutionMode.CONCURRENT)
final class DiskSpaceTest {
  @TempDir private Path directory;

  /** Puts the free space midway between the reserve and its floor. */
  private Limits belowReserve() {
    return new Limits(1000, directory.toFile().getUsableSpace() * 4 / 3);
  }

  @Test
  void a_member_reports_its_rows_and_its_limit() throws IOException {
    try (TestNode node = new TestNode(directory).start()) {
      RowCount before = node.http().status().rows().orElseThrow();

      node.http().put("a", "one");

      RowCount after = node.http().status().rows().orElseThrow();
      assertThat(after.count()).isGreaterThan(before.count()).isLessThan(after.limit());
    }
  }

  @Test
  void below_the_reserve_a_leader_appends_only_purges_and_revocations() throws IOException {
    try (TestNode node = new TestNode(directory).start()) {
      TestHttpClient http = node.http();
      String[] key = {"Idempotency-Key", "0-12345678"};
      http.put("a", "one");
      http.put("b", "two", key);
      node.stop();
      node.limits = belowReserve();
      node.start();
      long last = http.status().last().orElseThrow().index();

      assertThat(http.put("b", "two", key).statusCode()).as("a retry").isEqualTo(204);
      assertThat(http.send("DELETE", "/v1/values/a", "").statusCode()).isEqualTo(507);
      assertThat(http.send("DELETE", "/v1/values/none?history=true", "").statusCode())
          .isEqualTo(507);
      assertThat(http.put("a", "three").body()).contains("DISK_SPACE_LOW", "n1 has");
      assertThat(http.status().last().orElseThrow().index())
          .as("at most the member's own registration is appended")
          .isLessThanOrEqualTo(last + 1);

      assertThat(http.send("DELETE", "/v1/values/a?history=true", "").statusCode()).isEqualTo(204);
      assertThat(http.send("DELETE", "/v1/access/app:eve?new=true", "").statusCode())
          .isEqualTo(200);
      assertThat(http.send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
      assertThat(http.get("/v1/values/b").body()).isEqualTo("two");
    }
  }

  @Test
  void below_the_reserve_every_revocation_works_but_transit_cannot_register() throws IOException {
    try (TestNode node = new TestNode(directory).start()) {
      TestHttpClient http = node.http();
      String role = "/v1/auth/approle/role/app";
      String token = http.createToken("app").token();
      succeed(http, "POST", "/v1/sys/mounts/transit", "{\"type\":\"transit\"}");
      succeed(http, "POST", "/v1/transit/keys/key", "");
      succeed(http, "POST", "/v1/sys/auth/approle", "{\"type\":\"approle\"}");
      succeed(http, "POST", role, "");
      String issued = http.send("POST", role + "/secret-id", "").body();
      String secretId = issued.replaceAll("(?s).*(\"secret_id\":\"[^\"]*\").*", "{$1}");
      succeed(http, "PUT", "/v1/sys/policies/acl/app", "{\"policy\":\"# No rules.\"}");
      String alias = createAlias(http);
      node.stop();
      node.limits = belowReserve();
      node.start();

      assertThat(http.send("POST", "/v1/transit/encrypt/key", "{\"plaintext\":\"\"}").statusCode())
          .isEqualTo(507);
      long before = revision(http);
      succeed(http, "POST", "/v1/auth/token/revoke-self", "", "X-Vault-Token", token);
      succeed(http, "POST", role + "/secret-id/destroy", secretId);
      succeed(http, "DELETE", "/v1/identity/group-alias/id/" + alias, "");
      succeed(http, "DELETE", role, "");
      succeed(http, "DELETE", "/v1/sys/policies/acl/app", "");
      succeed(http, "DELETE", "/v1/sys/mounts/transit", "");
      assertThat(revision(http)).isGreaterThanOrEqualTo(before + 6);
    }
  }

  private static String createAlias(TestHttpClient http) {
    String group =
        field(
            http.send("POST", "/v1/identity/group/name/a", Json.write(Map.of("type", "external"))),
            "id");
    String method = field(http.get("/v1/sys/auth/approle"), "accessor");
    Map<String, String> alias =
        Map.of("name", "a", "mount_accessor", method, "canonical_id", group);
    return field(http.send("POST", "/v1/identity/group-alias", Json.write(alias)), "id");
  }

  private static String field(HttpResponse<String> response, String name) {
    return response.body().replaceAll("(?s).*\"%s\":\"([^\"]*)\".*".formatted(name), "$1");
  }

  private static void succeed(
      TestHttpClient http, String method, String target, String body, String... headers) {
    HttpResponse<String> response = http.send(method, target, body, headers);
    assertThat(response.statusCode()).as("%s: %s", target, response.body()).isBetween(200, 204);
  }

  private static long revision(TestHttpClient http) {
    return http.get("/v1/revision").headers().firstValueAsLong("Pawl-Revision").orElseThrow();
  }

  @Test
  @Tag("long")
  void a_follower_below_its_reserve_stops_writes_until_it_has_space_again() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore")) {
      TestHttpClient leader = cluster.node(cluster.leader()).http();
      TestNode follower = cluster.node((cluster.leader() + 1) % 3);

      restart(follower, belowReserve());
      Deadline.await(() -> "writes stop", () -> leader.put("a", "x").statusCode() == 507);
      HttpResponse<String> refusal = leader.put("a", "x");
      assertThat(refusal.body()).contains(follower.name + " has");

      restart(follower, Limits.DEFAULT);
      Deadline.await(() -> "writes resume", () -> leader.put("a", "x").statusCode() == 204);
    }
  }

  private static void restart(TestNode node, Limits limits) {
    node.stop();
    node.limits = limits;
    node.launch();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  @Tag("long")
  void a_real_disk_recovers_after_purging_and_a_snapshot(String engine) throws IOException {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 400);
        TestNode node = new TestNode(directory)) {
      node.data = disk.root().resolve("data");
      node.engine = engine;
      TestHttpClient http = node.start().http();
      int stored = 0;
      while (http.put("v/" + stored, "x".repeat(1 << 20)).statusCode() == 204) {
        stored++;
      }
      for (int i = 0; i < stored; i++) {
        HttpResponse<String> purge = http.send("DELETE", "/v1/values/v/" + i + "?history=true", "");
        assertThat(purge.statusCode()).as(purge.body()).isEqualTo(204);
      }
      assertThat(http.send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
      Deadline.await(() -> "writes resume", () -> http.put("a", "x").statusCode() == 204);
    }
  }

  @Test
  @Tag("long")
  void a_snapshot_that_does_not_fit_advises_purging_more_and_then_succeeds() throws IOException {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 200);
        TestNode node = new TestNode(directory)) {
      node.data = disk.root().resolve("data");
      node.limits = new Limits(1000, 32 << 20);
      TestHttpClient http = node.start().http();
      int values = 20;
      for (int i = 0; i < values; i++) {
        assertThat(http.put("v/" + i, "x".repeat(1 << 20)).statusCode()).isEqualTo(204);
      }
      disk.fillLeaving(28);
      String[] snapshot = {"snapshot", "--addr=" + http.url(), Output.UNTIL_DEADLINE};

      assertThat(Output.of(snapshot).err()).contains("DISK_SPACE_LOW", "remove more data");

      for (int i = 0; i < values; i++) {
        String purge = "/v1/values/v/" + i + "?history=true";
        // The member may have measured its free space before it deleted the partial snapshot.
        Deadline.await(() -> http.send("DELETE", purge, "").statusCode() == 204);
      }
      Output retried = Output.of(snapshot);
      assertThat(retried.code()).as(retried.err()).isZero();
      Deadline.await(() -> "writes resume", () -> http.put("a", "x").statusCode() == 204);
    }
  }

  @Test
  @Tag("long")
  void a_rekey_pauses_on_a_tight_disk_and_completes_once_it_has_grown() throws IOException {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 200);
        TestNode node = new TestNode(directory)) {
      node.data = disk.root().resolve("data");
      node.limits = new Limits(1000, 1 << 20);
      TestHttpClient http = node.start().http();
      for (int i = 0; i < 16; i++) {
        succeed(http, "PUT", "/v1/values/v/" + i, "x".repeat(1 << 20));
      }
      succeed(http, "POST", "/v1/snapshot", "");
      disk.resizeToPercentUsed(60);
      String address = "--addr=" + http.url();

      Output paused = Output.of("rekey", address);

      assertThat(paused.err()).contains("DISK_SPACE_LOW", "n1 needs at least");
      assertThat(Output.of("status", address).out()).contains("paused");
      succeed(http, "PUT", "/v1/values/a", "The application does not suffer.");

      disk.grow(200);
      Output resumed = Output.of("rekey", address, Output.UNTIL_DEADLINE);
      assertThat(resumed.code()).as(resumed.err()).isZero();
    }
  }

  @Test
  void an_uploaded_backup_cannot_fill_the_disk() throws IOException {
    try (TestNode node = new TestNode(directory)) {
      node.limits = new Limits(1000, Long.MAX_VALUE);
      node.launch();

      assertThat(node.http().send("PUT", "/v1/cluster/backup?from=0", "x").statusCode())
          .isEqualTo(507);
    }
  }
}
