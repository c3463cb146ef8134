// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A running member finds and repairs damage in files that nothing else reads.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // Each test calls start().
final class ScrubTest {
  private static final String CONTENT = "x".repeat(100_000);

  // The messages of a scrub, each of which is followed by the ID of its member.
  private static final String INTACT = "Scrubbed the store, the log and the snapshot of ";
  private static final String DAMAGED = "The scrub found damage in ";
  private static final String FAILED = "The scrub could not read all files of ";

  private static final LoggedWarnings LOG =
      new LoggedWarnings(Scrubber.class.getName(), Level.INFO);

  @TempDir Path directory;

  private TestCluster cluster;
  private TestNode node;
  private String id;

  private void start(String engine, long snapshotEvery) throws IOException {
    cluster =
        new TestCluster(
            directory,
            each -> {
              each.config.snapshotEvery = snapshotEvery;
              each.config.scrubInterval = Duration.ofMillis(20);
            },
            engine);
    node = cluster.node(0);
    id = node.memberId();
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @AfterAll
  static void stopRecording() {
    LOG.close();
  }

  private int scrubs(String outcome) {
    return LOG.containing(outcome + id).size();
  }

  private void awaitIntactScrub() {
    node.awaitReady();
    int before = scrubs(INTACT);
    await(() -> "a scrub finds nothing", () -> scrubs(INTACT) > before + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "'.*\\.sst', false",
    "'.*\\.sst', true",
    "rows.mv, false",
    "'snapshot\\.[0-9_]+', false",
    "'snapshot\\.[0-9_]+', true",
    "'log_inprogress_.*', false",
    "'log_inprogress_.*', true",
    "sync-mark, false"
  })
  void damage_is_found_and_repaired_without_a_call(String name, boolean isDeleted)
      throws IOException {
    start(name.equals("rows.mv") ? "mvstore" : "rocksdb", Limits.DEFAULT_SNAPSHOT_EVERY);
    node.stop(); // MVStore writes its file only now.
    node.start();
    node.awaitReady();
    node.put("a", CONTENT);
    node.takeSnapshot();
    node.put("b", CONTENT);
    Path file = TestDirectories.largestFile(node.data(), name);

    if (isDeleted) {
      Files.delete(file);
    } else {
      TestDirectories.corrupt(file, FileDamage.usedLength(file) * 2L / 3);
    }

    await(() -> "a scrub finds the damage", () -> scrubs(DAMAGED) > 0);
    awaitIntactScrub();
    assertThat(scrubs(DAMAGED)).isEqualTo(1);
    assertThat(node.memberId()).isEqualTo(id);
    node.stop();
    // Rebuilds the store from the snapshot and the log.
    node.config.engine = node.config.engine.equals("mvstore") ? "rocksdb" : "mvstore";
    node.start();
    assertThat(node.get("a")).isEqualTo(CONTENT);
    assertThat(node.get("b")).isEqualTo(CONTENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void writes_snapshots_and_compactions_do_not_pass_for_damage(String engine) throws IOException {
    start(engine, /* snapshotEvery= */ 10);
    for (int i = 0; i < 300; i++) {
      node.put("v" + i % 7, "x".repeat(i * 10));
      if (i % 30 == 0) {
        node.embedded().database().compact();
      }
    }

    awaitIntactScrub();

    assertThat(scrubs(DAMAGED) + scrubs(FAILED)).isZero();
  }
}
