// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.disk.SyncMark;
import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An unreadable sector is repaired like a flipped bit, and no other read error is.
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // Each test calls prepare().
final class BadSectorTest {
  /// Has a page of its own, which is not cached when it is written.
  private static final String CONTENT = "x".repeat(200_000);

  private static final String TABLE = ".*\\.sst";
  private static final String SNAPSHOT = "snapshot\\.[0-9_]+";
  private static final String SEGMENT = "log_inprogress_.*";
  private static final String REPAIR = "Repairing this member";

  @TempDir Path directory;

  private TestCluster cluster;
  private TestNode node;
  private FaultyDisk disk;

  /// Starts a single node, with one value in its snapshot and another in its log.
  private void prepare(String engine) throws IOException {
    cluster = new TestCluster(directory, engine);
    node = cluster.node(0);
    disk = new FaultyDisk(node);
    put("a");
    node.takeSnapshot();
    put("b");
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
    disk.close();
  }

  private void put(String name) {
    node.put(name, CONTENT);
  }

  private void restartOnFaultyDisk() {
    node.stop();
    node.start();
    node.awaitReady();
  }

  private Path file(String name) throws IOException {
    return TestDirectories.largestFile(node.data(), name);
  }

  private void loseSectorOf(String name) throws IOException {
    disk.loseSector(file(name), FileDamage.usedLength(file(name)) * 2L / 3);
  }

  private void awaitOutput(int from, String text) {
    await(node::output, () -> node.output().indexOf(text, from) >= 0);
  }

  private static void assertServesEverything(TestNode member) {
    member.awaitSettled();
    assertThat(member.get("a")).isEqualTo(CONTENT);
    assertThat(member.get("b")).isEqualTo(CONTENT);
  }

  @ParameterizedTest
  @CsvSource({
    "rocksdb," + TABLE,
    "mvstore,rows.mv",
    "rocksdb," + SEGMENT,
    "rocksdb," + SNAPSHOT,
    "rocksdb,version"
  })
  void a_node_repairs_itself_at_startup(String engine, String name) throws IOException {
    prepare(engine);
    node.stop();
    loseSectorOf(name);

    node.start();

    awaitOutput(0, "is unreadable"); // Only the first scrub reads all of the snapshot.
    assertServesEverything(node);
    assertThat(node.output()).doesNotContain("torn write");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "raft-meta", "raft-meta.conf"})
  void a_node_without_its_metadata_is_suspended(String name) throws IOException {
    prepare("rocksdb");
    node.stop();
    loseSectorOf(name);

    assertStartsSuspended();
  }

  private void assertStartsSuspended() {
    node.start();
    assertThat(node.isSuspended()).as(node::output).isTrue();
    assertThat(node.notReadyReason()).as(node::output).contains("pawl recover");
  }

  @Test
  void unreadable_entries_after_the_sync_mark_are_not_a_torn_write() throws IOException {
    prepare("rocksdb");
    long earlier = new SyncMark(file("sync-mark")).read().orElseThrow();
    put("acknowledged");
    cluster.crashAll();
    new SyncMark(file("sync-mark")).write(earlier); // As after a power failure.
    disk.loseSector(file(SEGMENT), FileDamage.usedLength(file(SEGMENT)) - 1);

    assertStartsSuspended();
  }

  @Test
  void an_unreadable_log_is_kept_if_no_sync_mark_says_where_it_ends() throws IOException {
    prepare("mvstore");
    cluster.crashAll(); // Only the log has the second value.
    Files.write(file("sync-mark"), new byte[] {-1}); // As if it were unreadable too.
    disk.loseEverySector(file(SEGMENT));

    node.start();
    node.kill();
    disk.close();

    node.start();
    assertServesEverything(node);
  }

  @Test
  void unreadable_padding_is_dropped() throws IOException {
    prepare("rocksdb");
    cluster.crashAll();
    disk.loseSector(file(SEGMENT), FileDamage.usedLength(file(SEGMENT)) + 2L * FaultyDisk.SECTOR);

    node.start();

    assertServesEverything(node);
    assertThat(node.output()).contains("is unreadable").doesNotContain("torn write");
  }

  @ParameterizedTest
  @CsvSource({"rocksdb," + TABLE + "," + SEGMENT, "mvstore,rows.mv," + SNAPSHOT})
  void the_scrub_starts_a_repair(String engine, String store, String other) throws IOException {
    prepare(engine);
    node.config.scrubInterval = Duration.ofSeconds(1);
    restartOnFaultyDisk();

    for (String name : List.of(store, other, "sync-mark")) {
      // A restart leaves only a configuration in the open segment, which no store can replace.
      put("b");
      int from = node.output().length();
      loseSectorOf(name);

      awaitOutput(from, REPAIR);
      awaitOutput(node.output().lastIndexOf(REPAIR), "All are intact");
      assertServesEverything(node);
    }
  }

  @Test
  void a_backup_starts_a_repair() throws IOException {
    prepare("rocksdb");
    restartOnFaultyDisk();
    List.of("c", "d", "e", "f").forEach(this::put);
    node.syncStore(); // Writes a table that is not in the block cache.
    loseSectorOf(TABLE);

    assertThatThrownBy(node::backUp).hasMessageContaining("STORE_CORRUPTED");

    assertServesEverything(node);
  }

  @Test
  void a_leader_replaces_a_snapshot_that_it_cannot_send() throws IOException {
    prepare("rocksdb");
    restartOnFaultyDisk();
    loseSectorOf(SNAPSHOT);

    cluster.start(cluster.add("mvstore"));

    assertServesEverything(cluster.node(1));
  }

  @Test
  void a_leader_drops_a_segment_that_it_cannot_send() throws IOException {
    prepare("rocksdb");
    restartOnFaultyDisk();
    // Enough to evict the first segment from Ratis' cache, but not for another snapshot.
    for (int i = 0; i < 30; i++) {
      node.put("large", CONTENT.repeat(5));
    }
    loseSectorOf("log_\\d-\\d\\d");

    cluster.start(cluster.add("mvstore"));

    assertServesEverything(cluster.node(1));
    assertThat(node.output()).contains(REPAIR);
  }

  @Test
  void a_transient_error_in_the_only_copy_is_not_damage() throws IOException {
    prepare("mvstore");
    cluster.crashAll(); // The store must be rebuilt from the snapshot.
    disk.failSector(file(SNAPSHOT), CONTENT.length() / 2, 1, 3);

    node.start();

    assertServesEverything(node);
  }

  @Test
  void a_disk_that_has_failed_as_a_whole_loses_no_file() throws IOException {
    prepare("rocksdb");
    node.config.scrubInterval = Duration.ofSeconds(1);
    restartOnFaultyDisk();
    node.awaitSettled();
    List<Path> files = TestDirectories.listRecursively(node.data());

    disk.failEveryRead();
    awaitOutput(0, "The scrub could not read");
    node.kill();

    assertThatThrownBy(node::start).hasMessageFindingMatch("Fault: (LOG_FAILED|STORE_UNAVAILABLE)");
    assertThat(node.output()).doesNotContain(REPAIR, "is unreadable");
    assertThat(TestDirectories.listRecursively(node.data())).hasSameElementsAs(files);
    disk.close();
    node.start();
    assertServesEverything(node);
  }
}
