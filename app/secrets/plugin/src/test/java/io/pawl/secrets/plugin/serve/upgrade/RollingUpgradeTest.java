// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.common.hash.HashCode;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.harness.WriteLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three processes with TLS and audit logs to the {@link NextRelease}, under load. */
final class RollingUpgradeTest {
  private static final int WRITES_PER_STEP = 100;
  private static final List<Path> THIS_RELEASE = List.of();
  private static final int CURRENT = ClusterVersion.SUPPORTED.value();

  @TempDir static Path build;
  private static List<Path> nextRelease;

  @TempDir Path directory;
  private final List<Duration> pauses = new ArrayList<>();

  @BeforeAll
  static void buildNextRelease() throws IOException {
    nextRelease = List.of(NextRelease.build(build));
  }

  @Test
  @Tag("long")
  void an_upgrade_and_a_rollback_lose_no_write_and_fail_no_request() throws IOException {
    try (TestCluster cluster = newCluster();
        PawlClient operator = cluster.client(0)) {
      WriteLoad load = startLoad(cluster);
      try (load) {
        assertThat(operator.cluster().upgrade())
            .isEqualTo(new OperatorApi.Upgraded(CURRENT, false));
        restart(cluster, 0, nextRelease, load);
        restart(cluster, 1, nextRelease, load);
        assertGated(cluster.member(0));
        assertBlocked(
            operator,
            "n3 runs",
            "supports cluster version %s, not %s".formatted(CURRENT, CURRENT + 1));
        cluster.stop(2);
        assertBlocked(operator, "n3 is unreachable");
        start(cluster, 2, nextRelease);
        assertGated(cluster.member(cluster.leader()));

        roll(cluster, THIS_RELEASE, load);
        roll(cluster, nextRelease, load);

        assertThat(operator.cluster().upgrade())
            .isEqualTo(new OperatorApi.Upgraded(CURRENT + 1, true));
        for (int i = 0; i < cluster.size(); i++) {
          assertThat(cluster.member(i).send("POST", NextRelease.ROUTE, "").statusCode())
              .isEqualTo(200);
        }
        load.awaitWrites(WRITES_PER_STEP);
      }
      for (int i = 0; i < cluster.size(); i++) {
        try (PawlClient client = cluster.client(i)) {
          load.assertStored(client);
        }
      }
      assertThisReleaseIsRefused(cluster);
    }
  }

  @Test
  @Tag("long")
  void a_new_cluster_starts_at_the_version_of_its_release() {
    try (TestNode node = new TestNode(directory);
        PawlClient client = node.http().pawlClient()) {
      node.jvmOptions = List.of();
      node.overlay = nextRelease;
      node.launch();
      Deadline.await(() -> "it is up", node.http()::isUp);

      var unused = client.cluster().init();

      assertThat(client.cluster().status().clusterVersion()).contains(CURRENT + 1);
    }
  }

  /** A timing assertion, which needs an idle machine. */
  @Test
  @Tag("throughput")
  void writes_pause_for_less_than_half_a_second() throws IOException {
    try (TestCluster cluster = newCluster();
        WriteLoad load = startLoad(cluster)) {
      roll(cluster, nextRelease, load);
      roll(cluster, THIS_RELEASE, load);
      roll(cluster, nextRelease, load);
    }

    System.out.println(
        "The slowest write during each restart, in ms: "
            + Lists.transform(pauses, Duration::toMillis));
    assertThat(pauses).allSatisfy(pause -> assertThat(pause).isLessThan(Duration.ofMillis(500)));
  }

  private TestCluster newCluster() throws IOException {
    return new TestCluster(directory, Kind.TLS, "rocksdb", "mvstore", "rocksdb");
  }

  /** One client per member. Each knows all members, and has the default timeout and a token. */
  private static WriteLoad startLoad(TestCluster cluster) {
    WriteLoad load = new WriteLoad();
    String token = cluster.member(0).createToken("load").token();
    for (int i = 0; i < cluster.size(); i++) {
      load.add(cluster.client(i, token));
    }
    load.awaitWrites(WRITES_PER_STEP);
    return load;
  }

  /** Restarts every member. The leader goes first, so that leadership moves at least once. */
  private void roll(TestCluster cluster, List<Path> release, WriteLoad load) {
    int leader = cluster.leader();
    for (int i = 0; i < cluster.size(); i++) {
      restart(cluster, (leader + i) % cluster.size(), release, load);
    }
  }

  private void restart(TestCluster cluster, int i, List<Path> release, WriteLoad load) {
    String id = cluster.member(i).status().id();
    var unused = load.takeSlowestWrite();
    cluster.stop(i);
    start(cluster, i, release);
    load.awaitWrites(WRITES_PER_STEP);
    pauses.add(load.takeSlowestWrite());
    assertThat(cluster.member(i).status().id()).isEqualTo(id);
  }

  private static void start(TestCluster cluster, int i, List<Path> release) {
    cluster.node(i).overlay = release;
    cluster.start(i);
    cluster.node(i).awaitReady();
  }

  private static void assertGated(TestHttpClient member) {
    assertThat(member.send("POST", NextRelease.ROUTE, "").body()).contains("UPGRADE_REQUIRED");
  }

  private static void assertBlocked(PawlClient operator, String... details) {
    assertThatThrownBy(() -> operator.cluster().upgrade())
        .hasMessageContaining("UPGRADE_BLOCKED")
        .hasMessageContainingAll(details);
  }

  /** Neither as the stopped member itself, nor as a new node. */
  private static void assertThisReleaseIsRefused(TestCluster cluster) throws IOException {
    List<String> members = memberIds(cluster);
    TestNode rolledBack = cluster.node(2);
    cluster.stop(2);
    Map<Path, HashCode> files = TestDirectories.hashes(rolledBack.data);
    rolledBack.overlay = THIS_RELEASE;
    int newcomer = cluster.add("mvstore");

    for (int i : List.of(2, newcomer)) {
      cluster.start(i);
      assertThat(cluster.node(i).awaitExit()).isNotZero();
      assertThat(cluster.node(i).output()).contains("RELEASE_TOO_OLD");
    }

    assertThat(TestDirectories.hashes(rolledBack.data)).isEqualTo(files);
    assertThat(cluster.node(newcomer).data).isDirectoryNotContaining("glob:**/n4-*");
    start(cluster, 2, nextRelease);
    assertThat(memberIds(cluster)).isEqualTo(members);
  }

  private static List<String> memberIds(TestCluster cluster) {
    return cluster.member(0).members().stream().map(MemberApi.MemberReport::id).toList();
  }
}
