// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.soak;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.soak.SoakProcess.Schedule;
import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/// Shows that each check of the [SoakTest] fails on a member with the matching bug.
@Tag("controls")
@EnabledOnOs(value = LINUX, disabledReason = "Needs /proc and loop devices")
final class SoakControlsTest {
  private static final int SAMPLES = 6;
  private static final int CONTENDED_ROUNDS = 5;
  private static final int SMALL_MESSAGE = 1;

  /// A round writes enough entries for a snapshot, so that each sample follows a new one.
  private static final Schedule SCHEDULE =
      new Schedule(/* snapshotEvery= */ 25, Machine.BACKUP_INTERVAL);

  /// Large enough that a round leaks in seconds what the soak's messages would in minutes.
  private static final int LARGE_MESSAGE = 300_000;

  /// Each snapshot logs an error, and leaks threads. Each of those holds on to heap, native memory
  /// and a file that is deleted but open.
  private static final Patch LEAKY_SNAPSHOTS =
      Patch.of(
          "StoreApplier",
          "try (ReadView view = rows.get()) {",
          """
          for (int i = 0; i < 4; i++) {
            try {
              Path scratch = file.resolveSibling("scratch");
              java.nio.file.Files.write(scratch, new byte[1 << 19]);
              var leaked = java.util.List.of(
                  new java.io.FileInputStream(scratch.toFile()),
                  new byte[2 << 20],
                  java.nio.ByteBuffer.allocateDirect(4 << 20));
              java.nio.file.Files.delete(scratch);
              var never = new java.util.concurrent.CompletableFuture<Object>();
              new Thread(() -> leaked.contains(never.join())).start();
            } catch (java.io.IOException e) {
              throw new java.io.UncheckedIOException(e);
            }
          }
          org.slf4j.LoggerFactory.getLogger(getClass()).error("Something has failed.");
          try (ReadView view = rows.get()) {
          """);

  private static final Patch UNPURGED_LOG =
      Patch.of("RatisProperties", "setPurgeGap(properties, 1)", "setPurgeGap(properties, 1 << 30)");

  /// A read loses the first byte of any value that is longer than a number.
  private static final Patch TRUNCATED_READS =
      Patch.of(
          "TypedView",
          "flatMap(run::get)",
          "flatMap(run::get).map(it -> it.length() > Long.BYTES ? it.suffix(1) : it)");

  /// Every scheduled backup is a copy of the first one, which is authentic but outdated.
  private static final Patch STALE_BACKUPS =
      Patch.of(
          "ScheduledBackups",
          "source.write(staging.get());",
          """
          Path first = schedule.directory().resolveSibling("first");
          if (Files.notExists(first)) source.write(first);
          Files.copy(first, staging.get());
          """);

  @TempDir private Path directory;

  @Test
  void every_leak_and_a_logged_error_are_reported() throws IOException {
    try (SoakCluster cluster = newCluster("rocksdb")) {
      cluster.start(
          SCHEDULE,
          LEAKY_SNAPSHOTS.and(UNPURGED_LOG).and(CoreBugs.DROPPED_REMOVALS).compile(directory));

      for (int i = 0; i < SAMPLES; i++) {
        cluster.runRound(LARGE_MESSAGE);
        cluster.awaitNextBackup();
        cluster.sampleFootprints();
      }

      assertThatThrownBy(cluster::assertNoLeaks)
          .hasMessageContainingAll(
              Stream.of(Footprint.Resource.values()).map(it -> it + " of").toArray(String[]::new));
      assertThatThrownBy(cluster::assertNoLoggedErrors)
          .hasMessageContaining("Something has failed.");
      assertThatThrownBy(cluster::assertContents).hasMessageContaining("The messages in the queue");
    }
  }

  @Test
  void a_read_of_the_wrong_content_is_reported() throws IOException {
    try (SoakCluster cluster = newCluster("mvstore")) {
      cluster.start(SCHEDULE, TRUNCATED_READS.compile(directory));

      assertThatThrownBy(() -> cluster.runRound(SMALL_MESSAGE))
          .hasMessageContaining("The value of n1/0 after its write");
    }
  }

  @Test
  void a_watch_that_misses_a_write_is_reported() throws IOException {
    try (SoakCluster cluster = newCluster("mvstore")) {
      cluster.start(SCHEDULE, CoreBugs.MISSED_CHANGES.compile(directory));

      assertThatThrownBy(() -> cluster.runRound(SMALL_MESSAGE))
          .hasMessageContainingAll("the watch of n1/", "has seen the write");
    }
  }

  @Test
  void a_lost_update_is_reported() throws IOException {
    try (SoakCluster cluster = newCluster("mvstore", "mvstore")) {
      cluster.start(SCHEDULE, CoreBugs.LOST_UPDATES.compile(directory));

      for (int i = 0; i < CONTENDED_ROUNDS; i++) {
        cluster.runRound(SMALL_MESSAGE);
      }

      assertThatThrownBy(cluster::assertContents).hasMessageContaining("The counter");
    }
  }

  @Test
  void an_outdated_backup_is_reported() throws IOException {
    try (SoakCluster cluster = newCluster("mvstore")) {
      cluster.start(SCHEDULE, STALE_BACKUPS.compile(directory));
      cluster.awaitNextBackup();
      cluster.runRound(SMALL_MESSAGE);
      cluster.assertContents();

      assertThatThrownBy(cluster::assertLastBackupRestores)
          .hasMessageContaining("The value of n1/0");
    }
  }

  private SoakCluster newCluster(String... engines) throws IOException {
    return new SoakCluster(directory.resolve("cluster"), engines);
  }
}
