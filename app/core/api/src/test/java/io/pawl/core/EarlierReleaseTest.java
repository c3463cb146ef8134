// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.pawl.core.internal.node.directory.CopyMarker;
import io.pawl.core.internal.node.directory.VersionMarker;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What becomes of the data directory and the backup of an application at cluster version 5. */
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init")
final class EarlierReleaseTest {
  @TempDir Path home;

  private GoldenCoreFiles old;

  /** Edits the manifest, so that the copy passes for the original directory. */
  @BeforeEach
  void installFiles() throws IOException {
    old = GoldenCoreFiles.of(5).copyTo(home);
    Path manifest = old.data().resolve("pawl.internal/node");
    Path marker = old.data().resolve("pawl.internal/created").resolve(old.manifestField("id"));
    String json =
        Files.readAllLines(manifest)
            .get(0)
            .replace(old.manifestField("fingerprint"), new CopyMarker(marker).fingerprint());
    Files.writeString(manifest, "%s\n%08x\n".formatted(json, Bytes.utf8(json).crc32c()));
  }

  @Test
  void the_data_directory_is_refused_and_left_untouched() throws IOException {
    NodeBuilder builder = old.nodeIn(old.data());
    Map<Path, FileTime> times = modificationTimes(old.data());
    Map<Path, HashCode> hashes = TestDirectories.hashes(old.data());

    for (Runnable use :
        List.<Runnable>of(builder::start, builder::recover, builder::forceRecovery)) {
      assertThatThrownBy(use::run)
          .hasMessageStartingWith("CLUSTER_TOO_OLD")
          .hasMessageContaining("start every node on Pawl 5.0, call `Database.upgrade`");
    }

    assertThat(modificationTimes(old.data())).isEqualTo(times);
    assertThat(TestDirectories.hashes(old.data())).isEqualTo(hashes);
  }

  /**
   * The node then learns the version from its store, and opening that changes the store's files.
   */
  @Test
  void with_a_damaged_version_file_it_is_refused_before_the_log_is_touched() throws IOException {
    Files.writeString(versionFile(), "?");
    Path log = Nodes.logIn(old.data());
    Map<Path, HashCode> hashes = TestDirectories.hashes(log);

    assertThatThrownBy(old.nodeIn(old.data())::start).hasMessageStartingWith("CLUSTER_TOO_OLD");

    assertThat(TestDirectories.hashes(log)).isEqualTo(hashes);
    assertThat(versionFile()).hasContent("?");
  }

  @Test
  void the_backup_is_refused_and_leaves_no_database_behind() {
    Path data = home.resolve("restored");
    NodeBuilder empty = old.nodeIn(data);

    assertThatThrownBy(() -> empty.restore(old.backup()))
        .hasMessageStartingWith("CLUSTER_TOO_OLD")
        .hasMessageContaining("pass it to `NodeBuilder.restore` on Pawl 5.0");

    assertThat(Node.databaseIdOf(data)).isEmpty();
    assertThat(empty.create()).isNotEmpty();
  }

  @Test
  void an_empty_node_does_not_join_the_cluster() {
    try (Nodes nodes = new Nodes(home, 2)) {
      Node first = startAsIfRestored(nodes);
      Node joiner = nodes.start(0, builderOf(nodes, 0));

      assertThatThrownBy(() -> joiner.awaitReady(Deadline.TIMEOUT))
          .hasMessageStartingWith("CLUSTER_TOO_OLD");

      assertThat(Node.databaseIdOf(nodes.data(0))).isEmpty();
      assertThat(join(first.database().members())).hasSize(1);
    }
  }

  /** Pawl 5.0 compacts the log before it raises the version, so the snapshot is of version 5. */
  @Test
  void once_upgraded_its_snapshot_still_serves_a_rebuild_and_a_new_member() throws IOException {
    try (Nodes nodes = new Nodes(home, 2)) {
      Node first = startAsIfRestored(nodes);
      Deadline.await(() -> awaitsUpgrade(first));
      join(first.database().compact());
      assertThat(join(first.database().upgrade())).isEqualTo(6);
      Deadline.await(() -> !awaitsUpgrade(first));

      nodes.stopAll();
      TestDirectories.delete(old.data().resolve(old.manifestField("id")).resolve("store-mvstore"));
      Node rebuilt = startAsIfRestored(nodes);
      Node joiner = nodes.start(0, builderOf(nodes, 0));
      joiner.awaitReady(Deadline.TIMEOUT);

      join(rebuilt.database().run(GoldenCoreFiles::assertHasRows));
      join(joiner.database().run(GoldenCoreFiles::assertHasRows));
      Deadline.await(() -> join(joiner.database().keys().kekStatus()).isPresent());
    }
  }

  /** Reveals a file that was rewritten with the same content, or created and deleted again. */
  private static Map<Path, FileTime> modificationTimes(Path directory) throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    for (Path path : TestDirectories.listRecursively(directory)) {
      times.put(path, Files.getLastModifiedTime(path));
    }
    return times;
  }

  private static boolean awaitsUpgrade(Node node) {
    return node.health().warnings().stream()
        .filter(warning -> warning.kind() == Warning.Kind.UPGRADE_UNFINISHED)
        .anyMatch(
            warning -> warning.message().contains("restores none of this database's backups"));
  }

  /**
   * Starts the old database as node 1. When Pawl 5.0 restores an older backup, it writes 6 to the
   * version file although the state is at version 5, and this release then opens the directory.
   */
  private Node startAsIfRestored(Nodes nodes) {
    VersionMarker.open(this::versionFile).raiseTo(ClusterVersion.V6);
    Node node = nodes.start(1, builderOf(nodes, 1).data(old.data()).store("mvstore"));
    node.awaitReady(Deadline.TIMEOUT);
    // It was standalone, so it must first replace its address. The list of members shows the new
    // one
    // before that change has committed, and the manifest only afterwards.
    Deadline.await(() -> recordedAddress().equals(nodes.raft(1)));
    return node;
  }

  private String recordedAddress() {
    try {
      return old.manifestField("listen");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private NodeBuilder builderOf(Nodes nodes, int node) {
    return nodes
        .builderWithoutId(node)
        .kek(KekSource.file(old.kek()))
        .database(Node.databaseIdOf(old.data()).orElseThrow());
  }

  private Path versionFile() {
    return old.data().resolve("pawl.internal/version");
  }
}
