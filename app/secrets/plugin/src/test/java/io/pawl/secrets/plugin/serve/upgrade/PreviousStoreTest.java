// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.DekId;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.PlantedNames;
import io.pawl.secrets.plugin.harness.Release;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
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

  /** Follows the procedure in the upgrade guide. */
  @Test
  void an_earlier_backup_rolls_back_a_raised_cluster_version() throws IOException {
    Path backup = directory.resolve("backup");
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.jvmOptions = PreviousReleaseTest.JVM_OPTIONS;
      node.release = Release.previous();
      PlantedNames names = PlantedNames.plant(node.start().http());
      Optional<Integer> version = node.http().status().clusterVersion();
      var unusedBackup = pawl.cluster().backup(backup);
      node.stop();
      node.release = Release.current();
      node.start();
      var unusedUpgrade = pawl.cluster().upgrade();
      assertThat(node.http().status().clusterVersion()).isNotEqualTo(version);
      node.stop();

      Files.move(node.data, directory.resolve("upgraded"));
      node.release = Release.previous();
      node.launch();
      Deadline.await(node.http()::isUp);
      // A client refuses any cluster but the one that it first talked to.
      try (PawlClient newClient = node.http().pawlClient()) {
        var unusedCluster = newClient.cluster().init(backup, /* keepTokens= */ true);
      }

      node.awaitReady();
      names.assertInEffect(node.http());
      assertThat(node.http().status().clusterVersion()).isEqualTo(version);
    }
  }

  /** The previous release rewraps the keys in one request, and compacts the logs in another. */
  @Test
  void after_an_upgrade_an_interrupted_kek_replacement_needs_only_the_new_kek() {
    try (TestNode node = new TestNode(directory)) {
      node.engine = "mvstore"; // After a crash, it is rebuilt from the log.
      node.jvmOptions = PreviousReleaseTest.JVM_OPTIONS;
      node.release = Release.previous();
      PlantedNames names = PlantedNames.plant(node.start().http());
      node.stop();
      node.oldKek = node.kek;
      node.kek = TestNode.newKek(directory.resolve("new-kek"));
      assertThat(node.start().http().send("POST", "/v1/keys/rewrap", "").statusCode())
          .isEqualTo(200);
      node.stop();

      node.oldKek = null;
      node.release = Release.current();
      assertThat(node.start().http().send("POST", "/v1/cluster/upgrade", "").statusCode())
          .isEqualTo(200);
      node.kill();

      names.assertInEffect(node.start().http());
    }
  }

  /** The previous release leaves the erasure to its client, and this one to its members. */
  @Test
  void this_client_does_not_retire_or_rewrap_the_keys_of_the_previous_release() {
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.jvmOptions = PreviousReleaseTest.JVM_OPTIONS;
      node.release = Release.previous();
      node.start();
      DekId old = new DekId(pawl.keys().active(Purpose.STORAGE).orElseThrow());
      var unused = pawl.rotateKey(Purpose.STORAGE);

      assertThatThrownBy(() -> pawl.retireKey(old)).hasMessageStartingWith("UPGRADE_REQUIRED");
      assertThatThrownBy(pawl::rewrapKeys).hasMessageStartingWith("UPGRADE_REQUIRED");
      assertThat(pawl.keys().keys()).hasSize(3);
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
