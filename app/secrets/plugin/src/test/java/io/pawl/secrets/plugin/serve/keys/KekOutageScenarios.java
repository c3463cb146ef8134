// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestKeyService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Locks one member out of its key service just when it needs the KEK. It must wait, and neither
 * exit nor repair anything. The tests share a cluster, and each leaves it healthy.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class KekOutageScenarios<S extends TestKeyService> {
  final S service;
  private final TestCluster cluster;

  KekOutageScenarios(Path directory, S service) throws IOException {
    this.service = service;
    cluster =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore", "rocksdb", "mvstore");
    admitAll();
    cluster.replaceKek(new KekLocation.InFile(cluster.node(0).kek), this::kekOf);
    assertThat(cluster.member(0).put("old", SECRET).statusCode()).isEqualTo(204);
  }

  /** Keeps a test that has failed during a lockout from failing the others. */
  @AfterEach
  final void admitAll() throws IOException {
    for (int i = 0; i < cluster.size(); i++) {
      service.admit(cluster.node(i).name);
    }
  }

  @AfterAll
  void stop() throws IOException {
    try (service) {
      cluster.close();
    }
  }

  @Test
  void a_member_that_misses_a_new_storage_key_refuses_only_what_needs_it() throws IOException {
    int follower = follower();
    service.lockOut(cluster.node(follower).name);
    rotate("storage");
    awaitReason(follower, "KEK_UNAVAILABLE");
    awaitReencryption();

    assertThat(cluster.member(follower).get("/v1/values/old").body()).contains("KEK_UNAVAILABLE");
    assertThat(cluster.member(follower).put("new", SECRET).body()).contains("KEK_UNAVAILABLE");
    assertThat(cluster.member(follower).send("POST", "/v1/snapshot", "").statusCode())
        .isEqualTo(200);
    assertThat(cluster.member(cluster.leader()).put("new", SECRET).statusCode()).isEqualTo(204);
    assertRecovers(follower);
  }

  @Test
  void a_member_that_misses_a_new_raft_key_catches_up_later() throws IOException {
    int follower = follower();
    service.lockOut(cluster.node(follower).name);
    rotate("raft");
    awaitReason(follower, "KEK_UNAVAILABLE");

    assertThat(cluster.member(cluster.leader()).put("new", SECRET).statusCode()).isEqualTo(204);
    assertRecovers(follower);
  }

  @Test
  void a_starting_member_waits_and_keeps_its_store() throws IOException {
    int follower = follower();
    cluster.stop(follower);
    service.lockOut(cluster.node(follower).name);
    cluster.start(follower);

    awaitReason(follower, "Waiting for the KEK.");
    try (Stream<Path> files = Files.list(cluster.node(follower).memberDirectory())) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("log", "store-" + cluster.node(follower).engine);
    }
    assertRecovers(follower);
  }

  @Test
  void a_member_waits_before_installing_a_snapshot_under_a_key_that_it_lacks() throws IOException {
    int lagging = follower();
    cluster.stop(lagging);
    int leader = cluster.leader();
    rotate("raft");
    assertThat(cluster.member(leader).send("POST", "/v1/compaction", "").body())
        .contains("COMPACTION_INCOMPLETE");
    cluster.stopAll();
    cluster.start(lagging);
    service.lockOut(cluster.node(lagging).name);
    IntStream.range(0, cluster.size()).filter(i -> i != lagging).forEach(cluster::start);

    awaitReason(lagging, "Waiting for the KEK.");
    assertRecovers(lagging);
  }

  @Test
  void a_joining_node_waits() throws IOException {
    int added = cluster.add("mvstore");
    cluster.node(added).kekSource = kekOf(added);
    service.lockOut(cluster.node(added).name);
    cluster.start(added);

    awaitReason(added, "Waiting for the KEK.");
    assertRecovers(added);
  }

  private KekLocation kekOf(int member) {
    return service.key("pawl", cluster.node(member).name);
  }

  private int follower() {
    return (cluster.leader() + 1) % cluster.size();
  }

  private void rotate(String purpose) {
    String leader = cluster.member(cluster.leader()).url();
    Output rotated = Output.of("rotate", "--purpose", purpose, "--addr", leader);
    assertThat(rotated.code()).as(rotated.err()).isZero();
  }

  private void awaitReencryption() {
    try (PawlClient pawl = cluster.client(cluster.leader())) {
      Deadline.await(() -> pawl.keys().leftToReencrypt() == 0);
    }
  }

  private void awaitReason(int member, String reason) {
    TestHttpClient http = cluster.member(member);
    Deadline.await(
        () -> "'%s' is in: %s".formatted(reason, http.notReadyReason()),
        () -> http.notReadyReason().contains(reason));
  }

  private void assertRecovers(int member) throws IOException {
    service.admit(cluster.node(member).name);
    cluster.awaitReady();
    assertThat(cluster.member(member).get("/v1/values/old").body()).isEqualTo(SECRET);
    assertThat(cluster.member(member).put("new", SECRET).statusCode()).isEqualTo(204);
  }
}
