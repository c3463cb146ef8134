// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A single node gives up its old store if, and only if, its snapshot and log can replace it.
@Tag("long")
final class StoreRebuildTest {
  private static final String CONTENT = "x".repeat(1 << 20);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void a_killed_member_starts_without_room_for_a_second_store(String engine) throws IOException {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 150);
        TestCluster cluster = new TestCluster(directory, node -> placeOn(disk, node), engine)) {
      TestNode node = cluster.node(0);
      write(node, 24);
      disk.fillLeaving(16);
      node.kill();

      node.start();

      node.awaitReady();
      assertHasWrites(node);
    }
  }

  private static void placeOn(SmallDisk disk, TestNode node) {
    node.config.data = disk.root().resolve("data").toString();
    node.config.reserve = 5 << 20;
    node.runsInChildProcess = true;
  }

  @Test
  void a_member_that_crashed_while_deleting_its_old_store_finishes_that() throws IOException {
    try (TestCluster cluster = crashedNode()) {
      Path files = cluster.node(0).memberDirectory();
      Path old = Files.move(files.resolve("store-mvstore"), files.resolve("corrupt-store"));
      Files.delete(StoreIdentity.now(old).generation().resolve("pawl.lock"));

      cluster.start(0);

      cluster.node(0).awaitReady();
      assertThat(old).doesNotExist();
      assertHasWrites(cluster.node(0));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot\\.[0-9_]+", "log_inprogress_.*"})
  void the_old_store_is_kept_if_its_replacement_is_damaged(String damaged) throws IOException {
    try (TestCluster cluster = crashedNode()) {
      Path data = cluster.node(0).data();
      byte[] rows = Files.readAllBytes(TestDirectories.largestFile(data, "rows.mv"));
      Path file = TestDirectories.largestFile(data, damaged);
      TestDirectories.corrupt(file, FileDamage.usedLength(file) - CONTENT.length() / 2);

      for (int starts = 0; starts < 2; starts++) {
        cluster.start(0);
        Deadline.await(() -> cluster.node(0).notReadyReason().contains("restore a backup"));
        cluster.stop(0);
      }

      assertThat(TestDirectories.listRecursively(data))
          .filteredOn(path -> path.endsWith("rows.mv"))
          .anySatisfy(store -> assertThat(store).hasBinaryContent(rows));
    }
  }

  private TestCluster crashedNode() throws IOException {
    TestCluster cluster = new TestCluster(directory, "mvstore");
    write(cluster.node(0), 1);
    cluster.crashAll();
    return cluster;
  }

  /// Leaves values in the snapshot, and one in the log, after a rotation of its key.
  private static void write(TestNode node, int values) {
    for (int i = 0; i < values; i++) {
      node.put("v" + i, CONTENT);
    }
    node.takeSnapshot();
    node.run(it -> it.database().keys().rotate(DataKey.Purpose.RAFT));
    node.put("last", CONTENT);
  }

  private static void assertHasWrites(TestNode node) {
    assertThat(node.get("v0")).isEqualTo(CONTENT);
    assertThat(node.get("last")).isEqualTo(CONTENT);
  }
}
