// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.MemberRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Damages the files of real members, which must step aside and repair themselves.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class CorruptionTest {
  private static final int VALUES = 8;

  /// Has a page of its own, which is not cached when it is written.
  private static final String CONTENT = "x".repeat(100_000);

  private static final String SNAPSHOT = "snapshot\\.[0-9_]+";
  private static final String SEGMENT = "log_.*";

  @TempDir Path directory;

  @SuppressWarnings("NullAway.Init") // Each test calls start().
  private TestCluster cluster;

  private void start(int size) throws IOException {
    cluster =
        new TestCluster(
            directory, IntStream.range(0, size).mapToObj(i -> "rocksdb").toArray(String[]::new));
    putValues(0);
  }

  private void putValues(int member) {
    for (int i = 0; i < VALUES; i++) {
      cluster.node(member).put("v" + i, CONTENT);
    }
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  private Path corrupt(int member, String files) throws IOException {
    Path file = TestDirectories.largestFile(cluster.node(member).data(), files);
    // A segment ends with padding, so its middle may be unused.
    TestDirectories.corrupt(
        file, files.startsWith("log_") ? CONTENT.length() / 2 : Files.size(file) / 2);
    return file;
  }

  /// Writes the values again, and corrupts one in its new table file. A snapshot or a scrub leaves
  /// the pages that it read in the engine's cache, which would hide the damage from a read.
  private void corruptStore(int member) throws IOException {
    putValues(member);
    cluster.node(member).syncStore();
    TestDirectories.corrupt(
        TestDirectories.listRecursively(StoreFiles.directoryOf(cluster.node(member))).stream()
            .filter(file -> file.toString().endsWith(".sst"))
            .max(Comparator.naturalOrder())
            .orElseThrow());
  }

  /// Corrupts both the snapshot and the store, which the scan for a backup then runs into.
  private void damageBeyondLocalRepair(int member) throws IOException {
    cluster.node(member).takeSnapshot();
    corrupt(member, SNAPSHOT);
    corruptStore(member);
    assertThatThrownBy(cluster.node(member)::backUp).hasMessageContaining("STORE_CORRUPTED");
  }

  /// Reads the values, and asserts that the read fails and the member stops.
  private void assertReadStopsMember(int member) {
    ObservedNode node = cluster.node(member).embedded();
    Optional<Replica> before = Optional.of(node.replica());
    CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
    CompletableFuture<Void> call =
        node.database()
            .async()
            .run(tx -> {
              try {
                for (int i = 0; i < VALUES && !succeeded.isDone(); i++) {
                  assertThat(tx.get(Ledger.ENTRIES, "v" + i)).contains(CONTENT);
                }
                succeeded.complete(true);
              } finally {
                succeeded.complete(false);
              }
            });

    assertThat(join(succeeded)).isFalse();
    await(() -> "the member stops", () -> !node.serving().equals(before));
    call.cancel(false);
  }

  private void assertServesEverything(int member) {
    for (int i = 0; i < VALUES; i++) {
      assertThat(cluster.node(member).get("v" + i)).isEqualTo(CONTENT);
    }
    cluster.node(member).awaitReady();
  }

  private long term(int member) {
    return cluster.node(member).embedded().status().orElseThrow().log().term();
  }

  @Test
  void a_leader_that_reads_a_corrupt_row_steps_down_and_rebuilds_its_store() throws IOException {
    start(3);
    int leader = cluster.leader();
    String id = cluster.node(leader).memberId();
    long term = term(leader);
    cluster.node(leader).takeSnapshot();
    corruptStore(leader);

    assertReadStopsMember(leader);

    assertServesEverything(leader);
    assertThat(cluster.node(leader).memberId()).isEqualTo(id);
    assertThat(term(leader)).isGreaterThan(term);
    assertThat(cluster.node(leader).memberDirectory().resolve("corrupt-store")).doesNotExist();
  }

  @Test
  void a_leader_replaces_a_corrupt_snapshot_instead_of_sending_it() throws IOException {
    start(1);
    cluster.node(0).takeSnapshot();
    corrupt(0, SNAPSHOT);

    cluster.start(cluster.add("mvstore"));

    assertServesEverything(1);
    assertThat(TestDirectories.listRecursively(cluster.node(1).data()))
        .noneMatch(file -> file.toString().contains(".corrupt"));
  }

  @Test
  void a_member_that_cannot_repair_itself_rejoins_under_a_new_id() throws IOException {
    start(3);
    String id = cluster.node(0).memberId();
    Path files = cluster.node(0).memberDirectory();

    damageBeyondLocalRepair(0); // This node lists no other node as its peer.

    assertServesEverything(0);
    assertThat(cluster.node(0).memberId()).isNotEqualTo(id);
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
        () -> cluster.node(2).notReadyReason().contains("Replace its disk"));
    // By the time the leader has responded to another node, this one could have started to rejoin.
    cluster.start(cluster.add("rocksdb"));
    await(
        () -> "the leader has responded",
        () -> cluster.node(3).notReadyReason().contains("MEMBERS_"));
    cluster.stop(3);
    assertThat(MoreFiles.listFiles(cluster.node(2).data()))
        .containsExactlyInAnyOrder(files, files.resolveSibling("pawl.internal"));

    cluster.stop(2);
    cluster.start(2);
    assertServesEverything(2);
  }

  /// Its files are consistent, so only the leader can tell that the member has lost entries.
  @Test
  void a_member_whose_disk_was_rolled_back_rejoins_under_a_new_id() throws IOException {
    start(3);
    int follower = (cluster.leader() + 1) % 3;
    String id = cluster.node(follower).memberId();
    Path files = cluster.node(follower).memberDirectory();
    cluster.stop(follower);
    TestDirectories.copy(files, directory.resolve("earlier"));
    cluster.start(follower);
    cluster.node(follower).awaitReady();
    cluster.node(follower).put("late", "acknowledged");
    assertThat(cluster.node(follower).get("late")).isEqualTo("acknowledged");
    cluster.stop(follower);
    TestDirectories.copy(directory.resolve("earlier"), files);

    cluster.start(follower);

    await(() -> "the rolled-back files are replaced", () -> !Files.exists(files));
    assertServesEverything(follower);
    assertThat(cluster.node(follower).get("late")).isEqualTo("acknowledged");
    assertThat(cluster.node(follower).memberId()).isNotEqualTo(id);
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

    assertThat(cluster.node(2).isSuspended()).isTrue();
    assertThat(cluster.node(2).notReadyReason()).contains("rejoins");
    ObservedNode intact = cluster.node(0).embedded();
    assertThat(
            join(intact.replica().consensus().cluster().memberStatuses())
                .get(2)
                .status()
                .map(it -> it.log().role()))
        .contains(MemberRole.DAMAGED);
    assertThatThrownBy(() -> join(intact.replica().consensus().catchUp()))
        .hasMessageContaining("NO_LEADER");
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
      cluster.node(0).put("large", CONTENT.repeat(10));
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
    cluster.node(0).takeSnapshot();
    cluster.stop(0);
    cluster.node(0).config.probation = Duration.ZERO;
    cluster.start(0);
    cluster.node(0).awaitReady();

    for (int repairs = 0; repairs <= 3; repairs++) {
      corruptStore(0);
      assertReadStopsMember(0);

      await(
          () -> "the member is repaired",
          () -> {
            String reason = cluster.node(0).notReadyReason();
            assertThat(reason).doesNotContain("restore a backup");
            return reason.isEmpty();
          });
      cluster.node(0).awaitConfirmation();
    }
  }

  @Test
  void a_member_stops_repairing_a_disk_that_keeps_corrupting_data() throws IOException {
    start(1);
    cluster.node(0).takeSnapshot();
    for (int repairs = 0; repairs <= 3; repairs++) {
      cluster.node(0).awaitReady();
      corruptStore(0);
      assertReadStopsMember(0);
    }

    await(
        () -> "the member stays suspended",
        () -> cluster.node(0).notReadyReason().contains("restore a backup"));
  }
}
