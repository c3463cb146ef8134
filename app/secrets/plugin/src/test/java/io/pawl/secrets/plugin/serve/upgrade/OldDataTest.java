// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static io.pawl.secrets.plugin.serve.upgrade.GoldenFilesTest.assertServes;
import static io.pawl.secrets.plugin.serve.upgrade.GoldenFilesTest.nodeWithKekOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.pawl.core.internal.node.directory.CopyMarker;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import io.pawl.secrets.plugin.harness.Release;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The secret store refuses the files of cluster version 5. The tests with the previous release
 * follow the advice of {@code CLUSTER_TOO_OLD}.
 */
final class OldDataTest {
  private static final GoldenFiles OLD = GoldenFiles.of(5);

  @TempDir Path directory;
  @TempDir Path other;

  @Test
  void a_data_directory_is_refused_and_left_untouched() throws IOException {
    try (TestNode node = nodeWithOldData()) {
      Map<Path, HashCode> before = TestDirectories.hashes(node.data);

      assertThatThrownBy(node::launch).hasMessageStartingWith("CLUSTER_TOO_OLD");

      assertThat(TestDirectories.hashes(node.data)).isEqualTo(before);
    }
  }

  @Test
  @Tag("faults")
  void a_backup_neither_initializes_a_cluster_nor_replaces_its_data() throws IOException {
    try (TestNode node = nodeWithKekOf(OLD, directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.launch();
      assertThatThrownBy(() -> pawl.cluster().init(OLD.backup(), /* keepTokens= */ true))
          .hasMessageContainingAll("CLUSTER_TOO_OLD", "`pawl init --from FILE --keep-tokens`");

      node.initializeIfNeeded();
      node.awaitReady();
      pawl.put("secret/" + GoldenFiles.VALUE, "current");
      Path undo = other.resolve("undo");
      assertThatThrownBy(
              () -> pawl.cluster().restore(OLD.backup(), undo, Set.of(), (step, at, of) -> {}))
          .hasMessageContainingAll("CLUSTER_TOO_OLD", "`pawl init --from FILE --keep-tokens`");

      assertThat(node.http().get("/v1/values/" + GoldenFiles.VALUE).body()).isEqualTo("current");
      pawl.put("secret/" + GoldenFiles.VALUE, "still writable");
    }
  }

  @Test
  @Tag("upgrade")
  void once_the_previous_release_has_upgraded_it_the_cluster_runs_and_can_be_joined()
      throws IOException {
    try (TestNode node = nodeWithOldData();
        TestNode joiner = nodeWithKekOf(OLD, other);
        PawlClient pawl = node.http().pawlClient();
        PawlClient joined = joiner.http().pawlClient()) {
      assertThatThrownBy(node::launch).hasMessageStartingWith("CLUSTER_TOO_OLD");
      use(Release.previous(), node).start();

      joiner.name = "n2";
      joiner.join = List.of(node.httpAddress());
      use(Release.current(), joiner).launch();
      assertThat(joiner.awaitExit()).isNotZero();
      assertThat(joiner.output()).contains("CLUSTER_TOO_OLD");
      assertThat(pawl.cluster().members()).hasSize(1);
      assertThatThrownBy(pawl::rewrapKeys).hasMessageStartingWith("CLUSTER_TOO_OLD");

      var unused = pawl.cluster().upgrade();
      assertThat(pawl.cluster().status().clusterVersion()).contains(6);
      node.kill();

      // The store is rebuilt from the snapshot that preceded the upgrade.
      TestDirectories.delete(node.memberDirectory().resolve("store-" + node.engine));
      use(Release.current(), node).launch();
      assertServes(OLD, node, pawl);
      joiner.launch();
      assertServes(OLD, joiner, joined);
      Deadline.await(() -> pawl.keys().kek().isPresent());
    }
  }

  @Test
  @Tag("upgrade")
  void once_the_previous_release_has_converted_it_the_backup_restores() throws IOException {
    Path converted = directory.resolve("converted");
    try (TestNode node = nodeWithKekOf(OLD, directory);
        PawlClient pawl = node.http().pawlClient()) {
      use(Release.previous(), node).launch();
      Deadline.await(node.http()::isUp);
      var unusedCluster = pawl.cluster().init(OLD.backup(), /* keepTokens= */ true);
      var unusedVersion = pawl.cluster().upgrade();
      var unusedBackup = pawl.cluster().backup(converted);
    }

    try (TestNode node = nodeWithKekOf(OLD, other);
        PawlClient pawl = node.http().pawlClient()) {
      node.launch();
      var unused = pawl.cluster().init(converted, /* keepTokens= */ true);

      assertServes(OLD, node, pawl);
    }
  }

  private static TestNode use(Release release, TestNode node) {
    node.jvmOptions = PreviousReleaseTest.JVM_OPTIONS;
    node.release = release;
    return node;
  }

  /** Edits the manifest, so that the copy passes for the original directory. */
  private TestNode nodeWithOldData() throws IOException {
    TestNode node = nodeWithKekOf(OLD, directory);
    TestDirectories.copy(OLD.data(), node.data);
    Path marker =
        node.data.resolve("pawl.internal/created").resolve(node.memberDirectory().getFileName());
    String fingerprint = new CopyMarker(marker).fingerprint();
    node.editManifest(json -> json.replaceFirst("\\d+ at [^\"]+", fingerprint));
    return node;
  }
}
