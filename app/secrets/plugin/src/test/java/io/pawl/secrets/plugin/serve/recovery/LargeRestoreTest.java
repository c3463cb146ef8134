// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.RestoreListener;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a backup, and destroys the member that received it right after the commit. With {@code
 * -Dpawl.restore.megabytes=1000}, the members are processes with 512 MB heaps, and need about
 * twenty times the backup's size in disk space.
 */
@Tag("faults")
final class LargeRestoreTest {
  private static final int MEGABYTES = Integer.getInteger("pawl.restore.megabytes", 4);
  private static final String MEGABYTE = "x".repeat(1_000_000);

  private static final Duration TIMEOUT = Deadline.TIMEOUT.plusSeconds(2L * MEGABYTES);

  /** Processes take seconds to start, so the default size runs in this JVM. */
  private static final TestCluster.Kind KIND =
      MEGABYTES > 4 ? TestCluster.Kind.PROCESSES : TestCluster.Kind.IN_PROCESS;

  /** Only the optimizing compiler uses the CPU's instructions for AES. */
  private static final List<String> JVM_OPTIONS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");

  @TempDir Path directory;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void the_other_members_finish_a_restore_whose_member_is_destroyed() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, KIND, JVM_OPTIONS, "rocksdb", "rocksdb", "rocksdb")) {
      int receiver = cluster.leader();
      try (PawlClient pawl = cluster.member(receiver).withTimeout(TIMEOUT).pawlClient()) {
        Path backup = directory.resolve("backup");
        IntStream.range(0, MEGABYTES).forEach(i -> pawl.put("secret/bulk/" + i, MEGABYTE));
        var unused = pawl.cluster().backup(backup);
        pawl.put("secret/bulk/0", "later");

        restoreAndDestroy(pawl, backup, cluster, receiver);

        for (int i = 0; i < MEGABYTES; i++) {
          TestHttpClient survivor = cluster.member((receiver + 1 + i % 2) % 3);
          assertThat(survivor.sendUntilServed("GET", "/v1/values/bulk/" + i, "").body().length())
              .isEqualTo(MEGABYTE.length());
        }
      } finally {
        // Closing the cluster searches its files for plaintext, which reads each one into memory.
        IntStream.range(0, cluster.size()).forEach(i -> destroy(cluster, i));
        Files.deleteIfExists(directory.resolve("backup"));
        Files.deleteIfExists(directory.resolve("undo"));
      }
    }
  }

  private void restoreAndDestroy(PawlClient pawl, Path backup, TestCluster cluster, int receiver)
      throws IOException {
    Stopwatch elapsed = Stopwatch.createStarted();
    Set<RestoreListener.Step> begun = EnumSet.noneOf(RestoreListener.Step.class);
    pawl.cluster()
        .restore(
            backup,
            directory.resolve("undo"),
            Set.of(),
            (step, bytes, total) -> {
              if (begun.add(step)) {
                System.out.printf("%s began after %s.%n", step, elapsed);
                if (step == RestoreListener.Step.LOADING) {
                  destroy(cluster, receiver);
                }
              }
            });
    System.out.printf("Restored %s MB in %s.%n", MEGABYTES, elapsed);
    assertThat(cluster.node(receiver).data).doesNotExist();
  }

  private static void destroy(TestCluster cluster, int member) {
    cluster.kill(member);
    cluster.stop(member);
    try {
      if (Files.exists(cluster.node(member).data)) {
        TestDirectories.delete(cluster.node(member).data);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
