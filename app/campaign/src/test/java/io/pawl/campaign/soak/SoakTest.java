// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.soak;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.RateLimiter;
import io.pawl.campaign.soak.SoakProcess.Schedule;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.harness.Background;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/// Keeps three members under a steady [SoakLoad], while they rotate keys, take snapshots and write
/// scheduled backups, and follows the [Footprint] of each. `docs/design/testing.md` describes how
/// to run it.
@Tag("soak")
@EnabledOnOs(value = LINUX, disabledReason = "Needs /proc and loop devices")
final class SoakTest {
  private static final Duration DURATION = Duration.ofMinutes(Long.getLong("pawl.minutes", 30));
  private static final int SAMPLES = 90;
  private static final int SAMPLES_PER_ROTATION = 3;
  private static final int ROUNDS_PER_SECOND = 1;
  private static final int MESSAGE_BYTES = 8192;

  /// A member logs an error if a backup outlasts its interval. On two busy cores, a backup of this
  /// much data takes several seconds.
  private static final Schedule SCHEDULE =
      new Schedule(/* snapshotEvery= */ 500, /* backupInterval= */ Duration.ofSeconds(45));

  /// More data than MVStore buffers in memory. With less, it would never write to its file.
  private static final int ARCHIVED_ROWS = 5000;

  private final RateLimiter pace = RateLimiter.create(ROUNDS_PER_SECOND);

  @Test
  void resource_use_is_flat_and_the_last_backup_restores(@TempDir Path directory)
      throws IOException {
    try (SoakCluster cluster =
        new SoakCluster(directory.resolve("cluster"), "rocksdb", "mvstore", "rocksdb")) {
      cluster.start(SCHEDULE);
      cluster.fillArchive(ARCHIVED_ROWS);

      Stopwatch running = Stopwatch.createStarted();
      for (int sample = 1; sample <= SAMPLES; sample++) {
        CompletableFuture<Void> rotation = startRotationIfDue(cluster, sample);
        Duration sampleTime = DURATION.multipliedBy(sample).dividedBy(SAMPLES);
        do {
          pace.acquire();
          cluster.runRound(MESSAGE_BYTES);
        } while (running.elapsed().compareTo(sampleTime) < 0);
        Deadline.join(rotation);

        System.out.printf("After %s: %s%n", running, cluster);
        cluster.assertContents();
        cluster.sampleFootprints();
      }

      assertAll(
          cluster::assertNoLeaks, cluster::assertNoLoggedErrors, cluster::assertLastBackupRestores);
    }
  }

  /// Rotates the storage key and the raft key in turn, in the background.
  private static CompletableFuture<Void> startRotationIfDue(SoakCluster cluster, int sample) {
    if (sample % SAMPLES_PER_ROTATION != 0) {
      return CompletableFuture.completedFuture(null);
    }
    boolean isStorage = sample / SAMPLES_PER_ROTATION % 2 == 0;
    return Background.run(
        "rotation", () -> cluster.rotate(isStorage ? Purpose.STORAGE : Purpose.RAFT));
  }
}
