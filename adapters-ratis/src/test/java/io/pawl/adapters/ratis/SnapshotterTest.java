// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.log.UnpurgedSegmentPatch;
import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotterTest {
  @TempDir Path directory;

  /// The older snapshot would keep the values that an operator has just purged to free space.
  @Test
  void a_requested_snapshot_replaces_one_that_began_before_the_last_write() {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      cluster.applier("n1").holdSnapshotsUntil(release);
      cluster.log("n1").takeSnapshot();
      Deadline.await(() -> Files.exists(cluster.directory("n1").resolve(".pawl-snapshot.new")));
      cluster.append(2);
      LogPosition lastWrite = cluster.applier("n1").applied();

      CompletableFuture<LogPosition> requested = cluster.log("n1").takeSnapshot();
      release.complete(true);

      assertThat(Deadline.join(requested)).isEqualTo(lastWrite);
      assertOnlySnapshotIsAt(cluster, lastWrite);
    }
  }

  @Test
  void a_requested_snapshot_waits_until_the_log_can_be_purged() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      LogPosition lastWrite = restartWithoutQuorum(cluster);

      CompletableFuture<LogPosition> requested = cluster.log("n1").takeSnapshot();
      Deadline.await(() -> snapshotFiles(cluster).anyMatch(isAt(lastWrite)));
      cluster.start("n2");

      assertThat(Deadline.join(requested)).isEqualTo(lastWrite);
      assertOnlySnapshotIsAt(cluster, lastWrite);
    }
  }

  @Test
  void a_requested_snapshot_completes_a_purge_that_a_restart_interrupted() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      LogPosition lastWrite = interruptPurge(cluster);
      assertFailsWith(LogError.NO_LEADER, cluster.log("n1").takeSnapshot());
      cluster.start("n2");
      Deadline.await(() -> cluster.log("n1").readBarrier().join());

      LogPosition snapshot = Deadline.join(cluster.log("n1").takeSnapshot());

      assertThat(firstIndex(cluster)).isGreaterThanOrEqualTo(lastWrite.index());
      assertOnlySnapshotIsAt(cluster, snapshot);
    }
  }

  /// Ratis loses track of a segment if it installs a snapshot just before closing it.
  @Tag("faults")
  @Test
  void a_requested_snapshot_fails_until_a_restart_if_ratis_has_lost_a_segment() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      Path segment =
          cluster
              .stored("n1")
              .directory()
              .resolve(StoredLog.SEGMENT_DIRECTORY)
              .resolve("log_inprogress_0");
      byte[] entries = Files.readAllBytes(segment);
      cluster.log("n1").compact();
      Files.write(segment, entries);

      assertFailsWith(LogError.LOG_NOT_PURGED, cluster.log("n1").takeSnapshot());

      cluster.stop("n1");
      cluster.start("n1");
      cluster.append(2);
      cluster.log("n1").compact();
      assertThat(segment).doesNotExist();
    }
  }

  @Tag("faults")
  @Test
  void a_requested_snapshot_fails_if_the_log_cannot_be_purged() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      restartWithoutQuorum(cluster);

      assertFailsWith(LogError.LOG_NOT_PURGED, cluster.log("n1").takeSnapshot());
    }
  }

  /// Restarts n1 after it has written a snapshot, but before it has purged its log.
  ///
  /// @return the position of the snapshot, which is that of the last write
  private static LogPosition interruptPurge(TestCluster cluster) throws IOException {
    LogPosition lastWrite = restartWithoutQuorum(cluster);
    CompletableFuture<LogPosition> interrupted = cluster.log("n1").takeSnapshot();
    Deadline.await(() -> snapshotFiles(cluster).anyMatch(isAt(lastWrite)));
    cluster.stop("n1");
    assertThat(interrupted).isCompletedExceptionally();
    cluster.start("n1");
    assertThat(firstIndex(cluster)).isLessThan(lastWrite.index());
    return lastWrite;
  }

  /// Leaves n1 with a snapshot, and with a later write at the start of a new segment. Ratis purges
  /// nothing until it learns that this write is committed, for which it needs a leader.
  ///
  /// @return the position of the write
  private static LogPosition restartWithoutQuorum(TestCluster cluster) throws IOException {
    cluster.append(1);
    cluster.awaitSameState();
    Deadline.join(cluster.log("n1").takeSnapshot());
    cluster.append(2);
    cluster.awaitSameState();
    UnpurgedSegmentPatch.close(cluster.log("n1").division().getRaftLog());
    cluster.append(3);
    cluster.awaitSameState();
    cluster.stop("n1");
    cluster.stop("n2");
    cluster.start("n1");
    return cluster.applier("n1").applied();
  }

  private static void assertFailsWith(LogError error, CompletableFuture<LogPosition> snapshot) {
    assertThat(snapshot)
        .failsWithin(Deadline.TIMEOUT)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(error));
  }

  private static long firstIndex(TestCluster cluster) {
    return RaftDirectory.of(cluster.files("n1")).firstIndex();
  }

  private static void assertOnlySnapshotIsAt(TestCluster cluster, LogPosition position) {
    assertThat(snapshotFiles(cluster)).isNotEmpty().allMatch(isAt(position));
  }

  private static Stream<String> snapshotFiles(TestCluster cluster) {
    Path group = cluster.stored("n1").directory();
    return Stream.of(new SnapshotDirectory(group).path().toFile().list());
  }

  private static Predicate<String> isAt(LogPosition position) {
    return name -> name.contains("_" + position.index());
  }
}
