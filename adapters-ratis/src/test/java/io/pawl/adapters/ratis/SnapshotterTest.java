// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.LogPosition;
import io.pawl.ports.error.LogError;
import io.pawl.ports.testkit.Deadline;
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

  /** The older snapshot would keep the values that an operator has just purged to free space. */
  @Test
  void a_requested_snapshot_replaces_one_that_began_before_the_last_write() {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      cluster.applier("n1").holdSnapshotsUntil(release);
      var unused = cluster.log("n1").takeSnapshot();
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
  void a_requested_snapshot_waits_until_the_log_can_be_purged() {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      LogPosition lastWrite = restartWithoutQuorum(cluster);

      CompletableFuture<LogPosition> requested = cluster.log("n1").takeSnapshot();
      Deadline.await(() -> snapshotFiles(cluster).anyMatch(isAt(lastWrite)));
      cluster.start("n2");

      assertThat(Deadline.join(requested)).isEqualTo(lastWrite);
      assertOnlySnapshotIsAt(cluster, lastWrite);
    }
  }

  @Tag("faults")
  @Test
  void a_requested_snapshot_fails_if_the_log_cannot_be_purged() {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      var unused = restartWithoutQuorum(cluster);

      assertThat(cluster.log("n1").takeSnapshot())
          .failsWithin(Deadline.TIMEOUT)
          .withThrowableThat()
          .havingCause()
          .isInstanceOfSatisfying(
              Fault.class,
              fault -> assertThat(fault.sentinel()).isEqualTo(LogError.LOG_NOT_PURGED));
    }
  }

  /**
   * Leaves n1 with a snapshot and a later write. Ratis purges nothing until it has replayed that
   * write, for which it needs a leader.
   *
   * @return the position of the write
   */
  private static LogPosition restartWithoutQuorum(TestCluster cluster) {
    cluster.append(1);
    cluster.awaitSameState();
    var unused = Deadline.join(cluster.log("n1").takeSnapshot());
    cluster.append(2);
    cluster.awaitSameState();
    cluster.stop("n1");
    cluster.stop("n2");
    cluster.start("n1");
    return cluster.applier("n1").applied();
  }

  private static void assertOnlySnapshotIsAt(TestCluster cluster, LogPosition position) {
    assertThat(snapshotFiles(cluster)).isNotEmpty().allMatch(isAt(position));
  }

  private static Stream<String> snapshotFiles(TestCluster cluster) {
    Path group = cluster.settings("n1", null).groupDirectory();
    return Stream.of(new SnapshotDirectory(group).path().toFile().list());
  }

  private static Predicate<String> isAt(LogPosition position) {
    return name -> name.contains("_" + position.index());
  }
}
