// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.corruption;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestCluster.Kind;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Damages the files of real members, which must step aside and repair themselves. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class CorruptionTest {
  private static final int VALUES = 8;

  /** Too large for the row cache, so that reads reach the engine. */
  private static final String CONTENT = "x".repeat(100_000);

  private static final String STORE = ".*\\.(sst|blob)";
  private static final String SNAPSHOT = "snapshot\\.[0-9_]+";
  private static final String SEGMENT = "log_.*";

  @TempDir Path directory;

  @SuppressWarnings("NullAway.Init") // Each test calls start().
  private TestCluster cluster;

  private void start(int size) throws IOException {
    cluster =
        new TestCluster(
            directory,
            Kind.IN_PROCESS,
            IntStream.range(0, size).mapToObj(i -> "rocksdb").toArray(String[]::new));
    for (int i = 0; i < VALUES; i++) {
      assertThat(cluster.member(0).put("v" + i, CONTENT).statusCode()).isEqualTo(204);
    }
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  /** Also flushes the store to its files. */
  private void takeSnapshot(int member) {
    cluster.node(member).awaitReady();
    assertThat(cluster.member(member).send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
  }

  private Path corrupt(int member, String files) throws IOException {
    Path file = TestDirectories.largestFile(cluster.node(member).data, files);
    // A segment ends with padding, so its middle may be unused.
    TestDirectories.corrupt(
        file, files.startsWith("log_") ? CONTENT.length() / 2 : Files.size(file) / 2);
    return file;
  }

  /** Corrupts both the snapshot and the store, which the scan for a backup then runs into. */
  private void damageBeyondLocalRepair(int member) throws IOException {
    takeSnapshot(member);
    corrupt(member, SNAPSHOT);
    corrupt(member, STORE);
    assertThat(cluster.member(member).send("POST", "/v1/backup", "").statusCode()).isEqualTo(503);
  }

  /** Reads the values lazily and without retries, and returns the statuses. */
  private IntStream read(int member) {
    return IntStream.range(0, VALUES)
        .map(i -> cluster.member(member).get("/v1/values/v" + i).statusCode());
  }

  private void assertServesEverything(int member) {
    await(() -> "all values are readable", () -> read(member).allMatch(status -> status == 200));
    assertThat(cluster.member(member).get("/v1/values/v0").body()).isEqualTo(CONTENT);
    cluster.node(member).awaitReady();
  }

  @Test
  void a_leader_that_reads_a_corrupt_row_steps_down_and_rebuilds_its_store() throws IOException {
    start(3);
    int leader = cluster.leader();
    String id = cluster.member(leader).status().id();
    long term = cluster.member(leader).status().term().orElseThrow();
    takeSnapshot(leader);
    corrupt(leader, STORE);

    assertThat(read(leader).boxed().toList()).contains(503).isSubsetOf(200, 503);

    try (PawlClient pawl = cluster.client(leader)) {
      for (int i = 0; i < VALUES; i++) {
        assertThat(pawl.get("secret/v" + i).orElseThrow().text()).isEqualTo(CONTENT);
      }
    }
    assertServesEverything(leader);
    assertThat(cluster.member(leader).status().id()).isEqualTo(id);
    assertThat(cluster.member(leader).status().term().orElseThrow()).isGreaterThan(term);
    assertThat(cluster.node(leader).memberDirectory().resolve("corrupt-store")).doesNotExist();
  }

  @Test
  void a_leader_replaces_a_corrupt_snapshot_instead_of_sending_it() throws IOException {
    start(1);
    takeSnapshot(0);
    corrupt(0, SNAPSHOT);

    cluster.start(cluster.add("mvstore"));

    assertServesEverything(1);
    assertThat(TestDirectories.listRecursively(cluster.node(1).data))
        .noneMatch(file -> file.toString().contains(".corrupt"));
  }

  @Test
  void a_member_that_cannot_repair_itself_rejoins_under_a_new_id() throws IOException {
    start(3);
    String id = cluster.member(0).status().id();
    Path files = cluster.node(0).memberDirectory();

    damageBeyondLocalRepair(0); // This node was started without --join.

    assertServesEverything(0);
    assertThat(cluster.member(0).status().id()).isNotEqualTo(id);
    assertThat(files).doesNotExist();
    cluster.awaitMembers(0, 1, 2);
  }

  @Test
  void a_member_rejoins_only_twice_until_its_node_is_restarted() throws IOException {
    start(3);
    for (int rejoins = 0; rejoins < 2; rejoins++) {
      damageBeyondLocalRepair(2);
      assertServesEverything(2);
    }
    Path files = cluster.node(2).memberDirectory();

    damageBeyondLocalRepair(2);

    await(
        () -> "the member has given up",
        () -> cluster.member(2).notReadyReason().contains("Replace its disk"));
    // By the time the leader has responded to another node, this one could have started to rejoin.
    cluster.start(cluster.add("rocksdb"));
    await(
        () -> "the leader has responded",
        () -> cluster.member(3).notReadyReason().contains("MEMBERS_"));
    cluster.stop(3);
    assertThat(MoreFiles.listFiles(cluster.node(2).data))
        .containsExactlyInAnyOrder(files, files.resolveSibling("pawl.internal"));

    cluster.stop(2);
    cluster.start(2);
    assertServesEverything(2);
  }

  /** Its files are consistent, so only the leader can tell that the member has lost entries. */
  @Test
  void a_member_whose_disk_was_rolled_back_rejoins_under_a_new_id() throws IOException {
    start(3);
    int follower = (cluster.leader() + 1) % 3;
    String id = cluster.member(follower).status().id();
    Path files = cluster.node(follower).memberDirectory();
    cluster.stop(follower);
    TestDirectories.copy(files, directory.resolve("earlier"));
    cluster.start(follower);
    cluster.node(follower).awaitReady();
    assertThat(cluster.member(follower).put("late", "acknowledged").statusCode()).isEqualTo(204);
    assertThat(cluster.member(follower).get("/v1/values/late").body()).isEqualTo("acknowledged");
    cluster.stop(follower);
    TestDirectories.copy(directory.resolve("earlier"), files);

    cluster.start(follower);

    await(() -> "the rolled-back files are replaced", () -> !Files.exists(files));
    assertServesEverything(follower);
    assertThat(cluster.member(follower).get("/v1/values/late").body()).isEqualTo("acknowledged");
    assertThat(cluster.member(follower).status().id()).isNotEqualTo(id);
    cluster.awaitMembers(0, 1, 2);
  }

  @Test
  void a_member_with_a_corrupt_log_does_not_vote_and_keeps_its_data_until_it_has_rejoined()
      throws IOException {
    start(3);
    cluster.node(2).awaitReady();
    cluster.stopAll();
    Path segment = corrupt(2, SEGMENT);
    // An intact store would replace the entries.
    TestDirectories.delete(cluster.node(2).memberDirectory().resolve("store-rocksdb"));
    Bytes damaged = Bytes.wrap(Files.readAllBytes(segment));

    cluster.start(2);
    cluster.start(0);

    assertThat(cluster.member(2).notReadyReason()).contains("MEMBER_SUSPENDED", "rejoins");
    assertThat(cluster.member(0).members().get(2).role()).contains("damaged");
    assertThat(cluster.member(0).get("/v1/values/v0").body()).contains("NO_LEADER");
    assertThat(Bytes.wrap(Files.readAllBytes(segment))).isEqualTo(damaged);

    cluster.start(1);

    assertServesEverything(2);
    assertThat(segment).doesNotExist();
  }

  @Test
  void a_leader_that_reads_a_corrupt_segment_for_a_follower_sends_a_snapshot() throws IOException {
    start(1);
    // Enough to evict the first segment from Ratis' cache.
    for (int i = 0; i < 40; i++) {
      assertThat(cluster.member(0).put("large", CONTENT.repeat(10)).statusCode()).isEqualTo(204);
    }
    corrupt(0, "log_0-.*");

    cluster.start(cluster.add("rocksdb"));

    assertServesEverything(1);
  }

  @Test
  void a_sole_member_drops_corrupt_entries_that_its_store_holds() throws IOException {
    start(1);
    cluster.stop(0);
    corrupt(0, SEGMENT);

    cluster.start(0);

    assertServesEverything(0);
  }

  @Test
  void repairs_no_longer_count_once_a_member_has_stayed_healthy() throws IOException {
    start(1);
    takeSnapshot(0);
    cluster.stop(0);
    cluster.node(0).limits =
        new Limits(
            Limits.DEFAULT_SNAPSHOT_EVERY,
            -1,
            Duration.ZERO,
            Limits.DEFAULT.scrubInterval(),
            Limits.DEFAULT.maxRows());
    cluster.start(0);
    cluster.node(0).awaitReady();
    Path files = cluster.node(0).memberDirectory();

    for (int repairs = 0; repairs <= 3; repairs++) {
      TestDirectories.corrupt(TestDirectories.largestFile(files.resolve("store-rocksdb"), STORE));
      assertThat(read(0).anyMatch(status -> status == 503)).isTrue();

      await(
          () -> "the member is repaired",
          () -> {
            String reason = cluster.member(0).notReadyReason();
            assertThat(reason).doesNotContain("restore a backup");
            return reason.isEmpty();
          });
      cluster.node(0).awaitConfirmation();
    }
  }

  @Test
  void a_member_stops_repairing_a_disk_that_keeps_corrupting_data() throws IOException {
    start(1);
    takeSnapshot(0);
    Path store = cluster.node(0).memberDirectory().resolve("store-rocksdb");
    for (int repairs = 0; repairs <= 3; repairs++) {
      cluster.node(0).awaitReady();
      TestDirectories.corrupt(TestDirectories.largestFile(store, STORE));
      assertThat(read(0).anyMatch(status -> status == 503)).isTrue();
    }

    await(
        () -> "the member stays suspended",
        () -> cluster.member(0).notReadyReason().contains("restore a backup"));
  }
}
