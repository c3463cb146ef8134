// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pawl.core.internal.replica.SmallDisk;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A follower returns after the others have compacted their logs, and so needs a snapshot.
@Tag("faults")
final class ReturningFollowerTest {
  private static final String CONTENT = "x".repeat(1 << 20);
  private static final int DATA_MEBIBYTES = 16;
  private static final int RESERVE_MEBIBYTES = 4;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void without_room_for_two_stores_it_deletes_its_old_one_first(String engine) throws IOException {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 150);
        TestCluster cluster = new TestCluster(directory, "rocksdb", "rocksdb");
        LoggedWarnings warnings = new LoggedWarnings("io.pawl.core.internal.node")) {
      TestNode other = cluster.node(0);
      putValues(other);
      TestNode follower = cluster.node(cluster.add(engine));
      follower.config.data = disk.root().resolve("data").toString();
      follower.config.reserve = RESERVE_MEBIBYTES << 20;
      cluster.start(2);
      follower.takeSnapshot();
      String id = follower.memberId();

      cluster.stop(2);
      other.put("missed", "value");
      putValues(other); // A compaction drops only whole segments.
      cluster.node(0).takeSnapshot();
      cluster.node(1).takeSnapshot();
      // The leader's snapshot fits, but a second store does not.
      disk.fillLeaving(DATA_MEBIBYTES + RESERVE_MEBIBYTES + 2);
      cluster.start(2);

      assertThat(warnings.await("Restarting this member to make room")).hasSize(1);
      follower.awaitReady();
      assertThat(follower.get("v0")).isEqualTo(CONTENT);
      assertThat(follower.get("missed")).isEqualTo("value");

      // Without room for two stores, the member may have none for a compaction, which stops writes.
      disk.grow(DATA_MEBIBYTES);
      Deadline.await(() -> catchThrowable(() -> other.put("later", "value")) == null);
      assertThat(follower.get("later")).isEqualTo("value");
      assertThat(follower.memberId()).isEqualTo(id);
    }
  }

  private static void putValues(TestNode node) {
    for (int i = 0; i < DATA_MEBIBYTES; i++) {
      node.put("v" + i, CONTENT);
    }
  }
}
