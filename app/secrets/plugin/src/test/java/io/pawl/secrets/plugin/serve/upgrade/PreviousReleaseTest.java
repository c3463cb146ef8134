// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.check.DataFiles;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.plugin.harness.PlantedNames;
import io.pawl.secrets.plugin.harness.Release;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.harness.TransitLoad;
import io.pawl.secrets.plugin.harness.WriteLoad;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster from the real previous release to this one, with TLS and under load. {@link
 * RollingUpgradeTest} also raises the cluster version, and needs no second build.
 */
@Tag("upgrade")
@SuppressWarnings("NullAway.Init") // Each test starts its own cluster.
final class PreviousReleaseTest {
  private static final int WRITES_PER_STEP = 50;
  private static final String ADMIN_POLICY =
      """
      path "auth/*" { capabilities = ["create", "read", "update"] }
      path "identity/*" { capabilities = ["create", "read", "update"] }
      """;
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)");

  /** The processes are too short-lived for the optimizing compiler to pay off. */
  static final List<String> JVM_OPTIONS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=1");

  private final Release previous = Release.previous();
  private final Release current = Release.current();
  private final WriteLoad load = new WriteLoad();

  /** What both releases have issued, and must therefore both accept. */
  private final List<Issued> issued = new ArrayList<>();

  @TempDir private Path directory;
  private TestCluster cluster;
  private PawlClient operator;
  private PlantedNames names;

  private record Issued(String token, String ciphertext) {}

  private void startCluster(Release release) throws IOException {
    cluster =
        new TestCluster(
            directory,
            Kind.TLS,
            JVM_OPTIONS,
            node -> node.release = release,
            "rocksdb",
            "mvstore",
            "rocksdb");
    operator = cluster.client(0);
  }

  @AfterEach
  void stop() throws IOException {
    operator.close();
    cluster.close();
  }

  @Test
  void an_upgrade_and_a_rollback_lose_no_write() throws IOException {
    startCluster(previous);
    List<String> ids = memberIds();
    try (load) {
      startLoad();
      useFeatures();
      rollFollowers(current);
      rollTheRest(current);

      rollFollowers(previous);
      rollTheRest(previous);

      rollTheRest(current);
      assertThat(operator.cluster().upgrade())
          .isEqualTo(new OperatorApi.Upgraded(ClusterVersion.SUPPORTED.value(), false));
    }
    assertNoWriteIsLost();
    for (int i = 0; i < cluster.size(); i++) {
      cluster.node(i).awaitSettled();
      cluster.stop(i);
      PlantedNames.assertHidden(cluster.node(i));
      assertThat(cluster.node(i).output())
          .as("Each release has opened the other's store")
          .doesNotContain(PreviousStoreTest.REBUILD);
      cluster.start(i);
      cluster.node(i).awaitReady();
    }
    assertThat(memberIds()).as("No member had to discard its data and rejoin").isEqualTo(ids);
  }

  private void assertNoWriteIsLost() {
    for (int i = 0; i < cluster.size(); i++) {
      try (PawlClient client = cluster.client(i)) {
        load.assertStored(client);
        load.assertReadable(client);
      }
    }
  }

  private void useFeatures() {
    names = PlantedNames.plant(cluster.member(0));
    operator.vaultApi().write("sys/mounts/transit", Map.of("type", "transit"));
    operator.vaultApi().write("transit/keys/key", Map.of());
    operator.vaultApi().write("sys/auth/approle", Map.of("type", "approle"));
    operator.vaultApi().write("sys/policies/acl/admin", Map.of("policy", ADMIN_POLICY));
    exercise(0);
  }

  private void startLoad() {
    String token = cluster.member(0).createToken("load").token();
    for (int i = 0; i < cluster.size(); i++) {
      load.add(cluster.client(i, token));
    }
  }

  /** Leaves the leader on the other release, whose snapshot the followers need to catch up. */
  private void rollFollowers(Release release) {
    int leader = cluster.leader();
    for (int offset = 1; offset < cluster.size(); offset++) {
      int follower = (leader + offset) % cluster.size();
      cluster.stop(follower);
      purgeLog(cluster.node(leader));
      start(follower, release);
    }
  }

  /** Fills the open segment, because a snapshot purges only closed ones. */
  private void purgeLog(TestNode leader) {
    try (PawlClient client = leader.http().pawlClient()) {
      load.awaitWrites(WRITES_PER_STEP);
      Set<String> before = segmentStarts(leader);
      while (before.containsAll(segmentStarts(leader))) {
        client.put("secret/filler", "x".repeat(1_000_000));
        client.deleteWithHistory("secret/filler", Condition.NONE).orThrow();
      }
      Deadline.await(
          () -> leader.name + " has purged the segments that start at " + before,
          () -> {
            var unused = client.cluster().takeSnapshot();
            return Collections.disjoint(before, segmentStarts(leader));
          });
    }
  }

  private static Set<String> segmentStarts(TestNode node) {
    return DataFiles.list(node.data).stream()
        .map(file -> SEGMENT.matcher(file.getFileName().toString()))
        .filter(Matcher::lookingAt)
        .map(name -> name.group(1))
        .collect(toSet());
  }

  private void rollTheRest(Release release) {
    for (int i = 0; i < cluster.size(); i++) {
      if (!release.equals(cluster.node(i).release)) {
        cluster.stop(i);
        start(i, release);
      }
    }
  }

  private void start(int member, Release release) {
    cluster.node(member).release = release;
    cluster.start(member);
    cluster.node(member).awaitReady();
    exercise(member);
  }

  /** Has a member rotate the keys, issue a token and a ciphertext, and accept all earlier ones. */
  private void exercise(int member) {
    TestHttpClient http = cluster.member(member);
    String plaintext = TransitLoad.plaintext("upgrade");
    try (PawlClient client = http.pawlClient()) {
      for (Purpose purpose : List.of(Purpose.STORAGE, Purpose.RAFT)) {
        var unused = client.rotateKey(purpose);
      }
      VaultApiClient vault = client.vaultApi();
      issued.add(
          new Issued(
              http.createToken("app").token(),
              vault
                  .query("transit/encrypt/key", Map.of("plaintext", plaintext))
                  .string("ciphertext")));
      for (Issued each : issued) {
        assertThat(http.put("app/value", "", "X-Vault-Token", each.token()).statusCode())
            .isEqualTo(204);
        assertThat(
                vault
                    .query("transit/decrypt/key", Map.of("ciphertext", each.ciphertext()))
                    .string("plaintext"))
            .isEqualTo(plaintext);
      }
    }
    administerLogins(http);
    names.assertInEffect(http);
    load.awaitWrites(WRITES_PER_STEP);
    assertDigestsAgree();
  }

  /** A member has digests only for entries with commands, so this looks for one that all have. */
  private void assertDigestsAgree() {
    Deadline.await(
        () -> "all members have a digest for the same entry",
        () -> {
          long index = cluster.member(0).status().applied().orElseThrow();
          load.awaitWrites(WRITES_PER_STEP);
          List<Long> digests =
              IntStream.range(0, cluster.size())
                  .boxed()
                  .flatMap(i -> digestAt(i, index).stream())
                  .toList();
          assertThat(Set.copyOf(digests)).as("digests after entry %s", index).hasSizeLessThan(2);
          return digests.size() == cluster.size();
        });
  }

  private Optional<Long> digestAt(int member, long index) {
    TestNode node = cluster.node(member);
    Credentials peer =
        Credentials.of(
            requireNonNull(node.security.tls()).withAuthorities(cluster.memberCa().file()));
    HttpResponse<String> response =
        new TestHttpClient(node.port(), peer.context()).get("/v1/digest?index=" + index);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return Json.read(response.body(), MemberApi.Digest.class).digest();
  }

  /** The proposals of a caller who is not an operator have guards that both releases must read. */
  private void administerLogins(TestHttpClient member) {
    String admin =
        post(member, "auth/token/create", Map.of("policies", List.of("admin")))
            .object("auth")
            .string("client_token");
    String[] asAdmin = {"X-Vault-Token", admin};
    String name = "team" + issued.size();
    String role = "auth/approle/role/" + name;
    var unusedGroup =
        post(member, "identity/group/name/" + name, Map.of("type", "external"), asAdmin);
    var unusedRole = post(member, role, Map.of(), asAdmin);
    var unusedRoleId = post(member, role + "/role-id", Map.of("role_id", name), asAdmin);
    String secretId =
        post(member, role + "/secret-id", Map.of(), asAdmin).object("data").string("secret_id");
    var unusedLogin =
        post(member, "auth/approle/login", Map.of("role_id", name, "secret_id", secretId));
  }

  private static VaultApiClient.Data post(
      TestHttpClient member, String path, Map<String, ?> fields, String... headers) {
    HttpResponse<String> response = member.send("POST", "/v1/" + path, Json.write(fields), headers);
    assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
    return response.body().isEmpty()
        ? VaultApiClient.Data.EMPTY
        : new VaultApiClient.Data((Map<?, ?>) requireNonNull(Json.read(response.body())));
  }

  private List<String> memberIds() {
    return operator.cluster().members().stream().map(MemberApi.MemberReport::id).sorted().toList();
  }
}
