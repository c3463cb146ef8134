// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Disk;
import io.pawl.domain.key.Purpose;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.Release;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** Leaves a cluster under load on small disks. docs/design/testing.md describes how to run it. */
@Tag("soak")
@EnabledOnOs(value = LINUX, disabledReason = "Needs /proc and loop devices")
final class SoakTest {

  /** A fraction of what each member writes, so that it has to delete old files. */
  static final int AUDIT_LOG_MIB = 8;

  private static final Duration DURATION = Duration.ofMinutes(Long.getLong("pawl.minutes", 30));
  private static final int SAMPLES = 90;
  private static final int SAMPLES_PER_ROTATION = 3;
  static final long DISK_BYTES = 1 << 30;

  /** The heap of the systemd unit, and full collections that leave no garbage to be measured. */
  static final List<String> JVM_OPTIONS = List.of("-Xmx1g", "-XX:MarkSweepDeadRatio=0");

  @TempDir Path directory;
  @TempDir Path mounts;
  private final List<Disk> disks = new ArrayList<>();

  @AfterEach
  void unmount() {
    disks.forEach(Disk::unmount);
  }

  @Test
  void resource_use_is_flat_and_the_last_backup_restores() throws IOException {
    try (TestCluster cluster =
            new TestCluster(
                directory,
                Kind.TLS,
                JVM_OPTIONS,
                this::configure,
                "rocksdb",
                "mvstore",
                "rocksdb");
        PawlClient operator = cluster.client(0)) {
      List<TestNode> nodes = IntStream.range(0, cluster.size()).mapToObj(cluster::node).toList();
      List<Footprint> footprints = nodes.stream().map(Footprint::new).toList();
      SoakLoad load = new SoakLoad(cluster, operator);
      try (load) {
        load.fillHistory();
        Stopwatch running = Stopwatch.createStarted();
        for (int i = 1; i <= SAMPLES; i++) {
          if (i % SAMPLES_PER_ROTATION == 0) {
            var unused = operator.rotateKey(i % 2 == 0 ? Purpose.STORAGE : Purpose.RAFT);
          }
          Uninterruptibles.sleepUninterruptibly(
              DURATION.dividedBy(SAMPLES).multipliedBy(i).minus(running.elapsed()));
          load.assertRunning();
          System.out.printf("After %s: %s%n", running, load);
          footprints.forEach(Footprint::sample);
        }
      }

      SoftAssertions.assertSoftly(
          softly -> {
            footprints.forEach(footprint -> footprint.assertHealthy(softly));
            softly.check(() -> assertLastBackupRestores(cluster, load, directory));
          });
    }
  }

  /** Puts a member's data, backups and audit log on a disk of its own. */
  private void configure(TestNode node) {
    Path disk = mounts.resolve(node.name);
    try {
      disks.add(new Disk(disk, DISK_BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    node.release = Release.current();
    node.data = disk.resolve("data");
    node.auditLog = disk.resolve("audit.log");
    node.snapshotEvery = 5000;
    node.arguments =
        List.of(
            "--reserve=32m",
            "--audit-log-size=" + AUDIT_LOG_MIB + "m",
            "--backup-dir=" + backupDirectory(node),
            "--backup-interval=45s",
            "--backup-keep=2");
  }

  static void assertLastBackupRestores(TestCluster cluster, SoakLoad load, Path directory)
      throws IOException {
    TestNode source = cluster.node(cluster.leader());
    // The first may have been started before the last write.
    awaitNextBackup(source);
    awaitNextBackup(source);
    cluster.stopAll();

    try (TestNode restored = new TestNode(Files.createDirectory(directory.resolve("restored")));
        PawlClient client = restored.http().pawlClient()) {
      restored.kek = source.kek;
      restored.launch();
      var unused = client.cluster().init(lastBackup(source).orElseThrow(), /* keepTokens= */ false);
      load.assertStored(client);
    }
  }

  static void awaitNextBackup(TestNode node) {
    Optional<Path> last = lastBackup(node);
    Deadline.await(() -> "there is a backup after " + last, () -> !lastBackup(node).equals(last));
  }

  private static Optional<Path> lastBackup(TestNode node) {
    return DataFiles.list(backupDirectory(node)).stream()
        .filter(file -> file.toString().endsWith(".backup"))
        .max(Comparator.naturalOrder());
  }

  static Path backupDirectory(TestNode node) {
    return node.data.resolveSibling("backups");
  }
}
