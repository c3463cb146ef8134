// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.harness.SmallDisk;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestHttpClient;
import io.pawl.app.harness.TestNode;
import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.key.Purpose;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single node gives up its old store if, and only if, its snapshot and log can replace it. */
@Tag("faults")
final class StoreRebuildTest {
  private static final String CONTENT = "x".repeat(1 << 20);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void a_killed_member_starts_without_room_for_a_second_store(String engine) throws IOException {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 150);
        TestNode node = new TestNode(directory)) {
      node.data = disk.root().resolve("data");
      node.engine = engine;
      node.jvmOptions = List.of();
      node.arguments = List.of("--reserve=5m");
      write(node.start().http(), 24);
      disk.fillLeaving(16);
      node.kill();

      node.launch();

      node.awaitReady();
      assertHasWrites(node.http());
    }
  }

  @Test
  void a_member_that_crashed_while_deleting_its_old_store_finishes_that() throws IOException {
    try (TestCluster cluster = crashedNode()) {
      Path files = cluster.node(0).memberDirectory();
      Path old = Files.move(files.resolve("store-mvstore"), files.resolve("corrupt-store"));
      Files.delete(old.resolve("pawl.lock"));

      cluster.start(0);

      cluster.node(0).awaitReady();
      assertThat(old).doesNotExist();
      assertHasWrites(cluster.member(0));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot\\.[0-9_]+", "log_inprogress_.*"})
  void the_old_store_is_kept_if_its_replacement_is_damaged(String damaged) throws IOException {
    try (TestCluster cluster = crashedNode()) {
      Path data = cluster.node(0).data;
      byte[] rows = Files.readAllBytes(TestDirectories.largestFile(data, "rows.mv"));
      Path file = TestDirectories.largestFile(data, damaged);
      TestDirectories.corrupt(file, FileDamage.usedLength(file) - CONTENT.length() / 2);

      for (int starts = 0; starts < 2; starts++) {
        cluster.start(0);
        Deadline.await(() -> cluster.member(0).notReadyReason().contains("restore a backup"));
        cluster.stop(0);
      }

      assertThat(TestDirectories.listRecursively(data))
          .filteredOn(path -> path.endsWith("rows.mv"))
          .anySatisfy(store -> assertThat(store).hasBinaryContent(rows));
    }
  }

  private TestCluster crashedNode() throws IOException {
    TestCluster cluster = new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore");
    write(cluster.member(0), 1);
    cluster.crashAll();
    return cluster;
  }

  /** Leaves values in the snapshot, and one in the log, after a rotation of its key. */
  private static void write(TestHttpClient http, int values) {
    for (int i = 0; i < values; i++) {
      put(http, "v" + i);
    }
    try (PawlClient pawl = http.pawlClient()) {
      var unusedSnapshot = pawl.cluster().takeSnapshot();
      var unusedKey = pawl.rotateKey(Purpose.RAFT);
    }
    put(http, "last");
  }

  private static void put(TestHttpClient http, String name) {
    Deadline.await(() -> name + " is stored", () -> http.put(name, CONTENT).statusCode() == 204);
  }

  private static void assertHasWrites(TestHttpClient http) {
    assertThat(http.get("/v1/values/v0").body()).isEqualTo(CONTENT);
    assertThat(http.get("/v1/values/last").body()).isEqualTo(CONTENT);
  }
}
