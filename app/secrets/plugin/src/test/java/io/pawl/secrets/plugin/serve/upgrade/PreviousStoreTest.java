// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.PlantedNames;
import io.pawl.secrets.plugin.harness.Release;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Moves a single node, which has no peer to recover from, between the previous release and this.
 */
@Tag("upgrade")
final class PreviousStoreTest {
  /** What a node logs when it rebuilds its store. */
  static final String REBUILD = "Repairing this member from its own files. STORE_CORRUPTED";

  @TempDir Path directory;

  enum Damaged {
    NOTHING,
    SNAPSHOT,
    LOG
  }

  static Stream<Arguments> nodes() {
    return Stream.of("rocksdb", "mvstore")
        .flatMap(engine -> Stream.of(Damaged.values()).map(file -> Arguments.of(engine, file)));
  }

  @ParameterizedTest
  @MethodSource("nodes")
  void an_upgrade_and_a_rollback_need_only_the_store(String engine, Damaged file)
      throws IOException {
    try (TestNode node = new TestNode(directory)) {
      node.engine = engine;
      node.jvmOptions = PreviousReleaseTest.JVM_OPTIONS;
      node.release = Release.previous();
      PlantedNames names = PlantedNames.plant(node.start().http());
      stopAndDamage(node, file);

      run(node, Release.current(), names);
      run(node, Release.previous(), names);

      PlantedNames.assertHidden(node);
      assertThat(node.output()).doesNotContain(REBUILD);
    }
  }

  @Test
  void each_release_restores_the_backup_of_the_other(@TempDir Path backups) throws IOException {
    try (TestNode node = new TestNode(directory)) {
      node.jvmOptions = PreviousReleaseTest.JVM_OPTIONS;
      node.release = Release.previous();
      PlantedNames names = PlantedNames.plant(node.start().http());

      for (Release release : List.of(Release.current(), Release.previous())) {
        Path backup = backups.resolve(node.http().status().id());
        // A client refuses any cluster but the one that it first talked to.
        try (PawlClient before = node.http().pawlClient();
            PawlClient after = node.http().pawlClient()) {
          var unusedBackup = before.cluster().backup(backup);
          node.stop();
          TestDirectories.delete(node.data);
          node.release = release;
          node.launch();
          Deadline.await(node.http()::isUp);
          var unusedCluster = after.cluster().init(backup, /* keepTokens= */ true);
        }
        node.awaitReady();

        names.assertInEffect(node.http());
      }
    }
  }

  private static void stopAndDamage(TestNode node, Damaged file) throws IOException {
    node.awaitSettled();
    if (file == Damaged.SNAPSHOT) {
      assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    }
    node.stop();
    if (file == Damaged.SNAPSHOT) {
      TestDirectories.corrupt(TestDirectories.largestFile(node.data, "snapshot\\.[0-9_]+"));
    } else if (file == Damaged.LOG) {
      Path segment = TestDirectories.largestFile(node.data, "log_inprogress_.*");
      TestDirectories.corrupt(segment, FileDamage.usedLength(segment) / 2);
    }
  }

  private static void run(TestNode node, Release release, PlantedNames names) {
    node.release = release;
    node.launch();
    node.awaitSettled();
    names.assertInEffect(node.http());
    node.stop();
  }
}
