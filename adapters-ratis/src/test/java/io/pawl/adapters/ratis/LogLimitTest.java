// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.updater.RedeliveryPatch;
import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.adapters.ratis.snapshot.Snapshotter;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a restart has to read, verify and deliver.
final class LogLimitTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"1, 32", "100, 100", "1000, 256", "4000, 1000"})
  void a_snapshot_is_due_when_the_log_outgrows_the_last_one(long snapshotMib, int limitMib)
      throws IOException {
    LogSettings settings = new TestCluster(directory, 1).settings("n1", null);
    SnapshotDirectory snapshots = new SnapshotDirectory(StoredLog.of(settings.files()).directory());
    MemoryApplier applier = new MemoryApplier();
    try (Snapshotter snapshotter =
        new Snapshotter(settings, applier, applier, snapshots, recently -> Long.MAX_VALUE)) {
      snapshotter.report(sparseSnapshot(snapshotMib << 20));

      snapshotter.onEntryApplied((limitMib << 20) - 1);
      assertThat(snapshotter.isDueAt(2)).isFalse();
      snapshotter.onEntryApplied(1);
      assertThat(snapshotter.isDueAt(3)).isTrue();
    }
  }

  @Test
  void by_default_a_snapshot_is_not_due_after_a_few_entries() {
    TestCluster cluster = new TestCluster(directory, 1);
    cluster.setSnapshotEvery(LogSettings.AUTOMATIC_SNAPSHOTS);
    try (cluster) {
      cluster.start("n1");
      cluster.append(1);

      var stateMachine = (LogStateMachine) cluster.log("n1").division().getStateMachine();
      Snapshotter snapshotter = stateMachine.snapshotter();
      assertThat(snapshotter.isDueAt(199_999)).isFalse();
      assertThat(snapshotter.isDueAt(200_000)).isTrue();
    }
  }

  @Test
  void the_entries_that_a_leader_keeps_for_a_slow_follower_must_fit_in_its_heap()
      throws IOException {
    LogSettings settings = new TestCluster(directory, 1).settings("n1", null);
    SnapshotDirectory snapshots = new SnapshotDirectory(StoredLog.of(settings.files()).directory());
    Files.createDirectories(snapshots.path());
    MemoryApplier applier = new MemoryApplier();
    applier.apply(new Applier.Entry(new LogPosition(1, 5), List.of()));
    try (Snapshotter snapshotter =
        new Snapshotter(settings, applier, applier, snapshots, recently -> 0)) {
      long written = snapshotter.write().index();

      assertThat(snapshotter.poll(10_000)).isNegative();
      assertThat(snapshotter.poll(Runtime.getRuntime().maxMemory() / 1000)).isEqualTo(written);
    }
  }

  private SingleFileSnapshotInfo sparseSnapshot(long bytes) throws IOException {
    Path path = directory.resolve("snapshot");
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(bytes);
    }
    return new SingleFileSnapshotInfo(new FileInfo(path, null), 1, 1);
  }

  @ParameterizedTest
  @CsvSource({"31, false", "32, true"})
  void the_log_from_before_a_restart_counts_toward_the_next_snapshot(long logMib, boolean isDue)
      throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      cluster.stop("n1");
      // Ratis pads its open segment with zeros, which stand in for entries here.
      Path segments = cluster.stored("n1").directory().resolve(StoredLog.SEGMENT_DIRECTORY);
      try (var file = new RandomAccessFile(segments.resolve("log_inprogress_0").toFile(), "rw")) {
        file.setLength(logMib << 20);
      }

      cluster.start("n1");

      var stateMachine = (LogStateMachine) cluster.log("n1").division().getStateMachine();
      assertThat(stateMachine.snapshotter().isDueAt(1)).isEqualTo(isDue);
    }
  }

  @Test
  void segments_that_a_snapshot_covers_do_not_count() throws IOException {
    Path segments = Files.createDirectory(directory.resolve(StoredLog.SEGMENT_DIRECTORY));
    Files.write(segments.resolve("log_0-4"), new byte[100]);
    Files.write(segments.resolve("log_5-9"), new byte[10]);
    Files.write(segments.resolve("log_inprogress_10"), new byte[1]);

    assertThat(new StoredLog(directory).sizeAfter(4)).isEqualTo(11);
  }

  @Test
  void a_restarted_member_resumes_after_its_last_applied_entry() {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      cluster.append(1);
      cluster.awaitSameState();
      cluster.stop("n1");
      cluster.stop("n2");

      // Without a quorum, nothing is committed, so Ratis cannot have delivered an entry.
      cluster.start("n1");

      assertThat(RedeliveryPatch.deliveredIndex(cluster.log("n1").division()))
          .isEqualTo(cluster.applier("n1").applied().index());
    }
  }

  @Test
  void a_restart_verifies_an_applied_entry_only_once() {
    int entries = 30;
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      for (int number = 0; number < entries; number++) {
        cluster.append(number);
      }
      cluster.stop("n1");
      cluster.cipher("n1").verifications.set(0);

      cluster.start("n1");
      cluster.append(entries);

      Deadline.await(() -> cluster.applier("n1").proposals().contains((long) entries));
      assertThat(cluster.cipher("n1").verifications).hasValueBetween(entries, 2 * entries - 1);
    }
  }
}
