// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.log.LogPosition;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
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
      Path group = cluster.settings("n1", null).groupDirectory();
      assertThat(new SnapshotDirectory(group).path().toFile().list())
          .isNotEmpty()
          .allMatch(name -> name.contains("_" + lastWrite.index()));
    }
  }
}
