// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ascii;
import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The damage that [DiskDamageProperties] may miss in a few trials, or does not inflict.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class BitRotTest {
  private static final int WRITES = 20;

  @TempDir Path directory;

  private record Place(Path segment, int offset) {
    void flip() throws IOException {
      TestDirectories.corrupt(segment, offset);
    }
  }

  private TestCluster start(int size) throws IOException {
    String[] engines = IntStream.range(0, size).mapToObj(i -> "rocksdb").toArray(String[]::new);
    return new TestCluster(directory, engines);
  }

  /// Writes through a member, and returns a place in the first of the entries in its log.
  private static Place write(TestCluster cluster, int member, String prefix) throws IOException {
    cluster.node(member).awaitReady();
    cluster.node(member).put(prefix, "");
    assertThat(cluster.node(member).get(prefix)).isEmpty();
    Path segment = TestDirectories.largestFile(cluster.node(member).data(), "log_inprogress_.*");
    Place place = new Place(segment, FileDamage.usedLength(segment) + 60);
    for (int i = 0; i < WRITES; i++) {
      cluster.node(member).put(prefix + i, "v");
    }
    return place;
  }

  private static void assertHasWrites(TestCluster cluster, String prefix) {
    cluster.awaitReady();
    for (int member = 0; member < cluster.size(); member++) {
      for (int i = 0; i < WRITES; i++) {
        assertThat(cluster.node(member).get(prefix + i)).isEqualTo("v");
      }
    }
  }

  /// Waits until the member is ready or suspended, and checks that it is suspended.
  private static String awaitSuspended(TestNode node) {
    await(() -> node.isSuspended() || node.notReadyReason().isEmpty());
    assertThat(node.isSuspended()).isTrue();
    return node.notReadyReason();
  }

  @Test
  void a_single_node_does_not_take_a_flipped_bit_for_a_torn_write() throws IOException {
    try (TestCluster cluster = start(1)) {
      write(cluster, 0, "before");
      Place place = write(cluster, 0, "after");
      cluster.crashAll();
      place.flip();
      byte[] damaged = Files.readAllBytes(place.segment());

      cluster.start(0);

      assertThat(awaitSuspended(cluster.node(0)))
          .contains("The Raft log is corrupt", "`NodeBuilder.forceRecovery`");
      cluster.node(0).recover(/* force= */ true);
      cluster.start(0);
      assertHasWrites(cluster, "before");
      cluster.node(0).awaitSettled();
      assertThat(place.segment()).as("the entries that were cut off").hasBinaryContent(damaged);
    }
  }

  @Test
  void a_forced_recovery_that_stops_at_damage_defers_to_a_complete_log() throws IOException {
    try (TestCluster cluster = start(2)) {
      Place place = write(cluster, 0, "k");
      cluster.crashAll();
      place.flip();
      cluster.start(0);
      cluster.start(1);
      awaitSuspended(cluster.node(0));

      assertThatThrownBy(() -> cluster.node(0).recover(/* force= */ true))
          .hasMessageContaining("Recover on n2");
      cluster.start(0);
      cluster.node(1).recover(/* force= */ true);
      cluster.start(1);

      cluster.node(1).awaitReady();
      assertThat(cluster.node(1).get("k" + (WRITES - 1))).isEqualTo("v");
    }
  }

  @Test
  void a_member_with_a_flipped_bit_does_not_elect_a_lagging_one() throws IOException {
    try (TestCluster cluster = start(3)) {
      cluster.stop(2);
      Place place = write(cluster, 1, "k");
      cluster.crashAll();
      place.flip();

      cluster.start(2);
      cluster.start(1);
      awaitSuspended(cluster.node(1));
      cluster.start(0);

      assertHasWrites(cluster, "k");
    }
  }

  @Test
  void flipped_bits_in_applied_entries_of_every_member_do_not_cost_the_quorum() throws IOException {
    try (TestCluster cluster = start(3)) {
      List<Place> places =
          List.of(write(cluster, 0, "a"), write(cluster, 1, "b"), write(cluster, 2, "c"));
      List<String> ids = IntStream.range(0, 3).mapToObj(i -> cluster.node(i).memberId()).toList();
      cluster.stopAll();
      for (Place place : places) {
        Path open = place.segment();
        // A change of leader during the shutdown closes the segment.
        String name = open.getFileName().toString().replace("inprogress_", "") + "-.*";
        Path segment =
            Files.exists(open) ? open : TestDirectories.largestFile(open.resolveSibling("."), name);
        TestDirectories.corrupt(segment, place.offset());
      }

      for (int i = 0; i < 3; i++) {
        cluster.start(i);
        assertThat(cluster.node(i).isSuspended()).isFalse();
      }

      List.of("a", "b", "c").forEach(prefix -> assertHasWrites(cluster, prefix));
      assertThat(IntStream.range(0, 3).mapToObj(i -> cluster.node(i).memberId()))
          .containsExactlyElementsOf(ids);
    }
  }

  @Test
  void a_member_with_a_flipped_bit_in_its_identity_file_rejoins() throws IOException {
    try (TestCluster cluster = start(3)) {
      write(cluster, 2, "k");
      cluster.stop(2);
      TestDirectories.corrupt(cluster.node(2).data().resolve("pawl.internal/node"), 3);

      cluster.start(2);

      assertHasWrites(cluster, "k");
    }
  }

  /// One bit turns a hexadecimal letter into its capital.
  @Test
  void a_member_whose_cluster_id_has_changed_case_is_still_confirmed() throws IOException {
    try (TestCluster cluster = start(1)) {
      write(cluster, 0, "k");
      cluster.node(0).awaitSettled();
      String id = cluster.node(0).embedded().status().orElseThrow().cluster().toString();
      cluster.stop(0);
      Forgeries.editManifest(
          cluster.node(0).data(), json -> json.replace(id, Ascii.toUpperCase(id)));

      cluster.start(0);

      cluster.node(0).awaitReady();
      cluster.node(0).awaitConfirmation();
    }
  }

  @Test
  void a_single_node_that_has_lost_its_identity_file_is_recovered_not_initialized()
      throws IOException {
    try (TestCluster cluster = start(1)) {
      write(cluster, 0, "k");
      cluster.stop(0);
      Files.delete(cluster.node(0).data().resolve("pawl.internal/node"));

      assertThatThrownBy(cluster.node(0)::create).hasMessageStartingWith("ALREADY_INITIALIZED");
      cluster.node(0).recover(/* force= */ false);

      cluster.start(0);
      assertHasWrites(cluster, "k");
    }
  }

  /// After a crash, MVStore cannot show that the KEK is right.
  @Test
  void a_flipped_bit_in_the_key_of_a_snapshot_does_not_pass_for_a_wrong_kek() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, "mvstore")) {
      cluster.node(0).takeSnapshot();
      cluster.crashAll();
      TestDirectories.corrupt(
          TestDirectories.largestFile(cluster.node(0).data(), "snapshot\\.[0-9_]+"), 50);

      cluster.start(0);

      assertThat(awaitSuspended(cluster.node(0))).contains("snapshot");
    }
  }
}
