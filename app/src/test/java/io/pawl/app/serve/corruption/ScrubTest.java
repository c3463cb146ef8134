// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.corruption;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.harness.TestNode;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A running member finds and repairs damage in files that nothing else reads. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class ScrubTest {
  private static final String CONTENT = "x".repeat(100_000);

  @TempDir Path directory;

  @SuppressWarnings("NullAway.Init") // Each test calls start().
  private TestNode node;

  private void start(String engine, long snapshotEvery) {
    node = new TestNode(directory);
    node.engine = engine;
    node.limits = new Limits(snapshotEvery, -1).scrubbingEvery(Duration.ofMillis(20));
    node.start();
  }

  @AfterEach
  void close() {
    node.close();
  }

  /** Returns the number of scrubs with an outcome, or -1 while the member restarts. */
  private double scrubs(String outcome) {
    Matcher sample =
        Pattern.compile("pawl_scrubs_total\\{outcome=\"" + outcome + "\"} (\\S+)")
            .matcher(node.http().get("/metrics").body());
    return sample.find() ? Double.parseDouble(sample.group(1)) : -1;
  }

  private void awaitIntactScrub() {
    node.awaitReady();
    double before = scrubs("intact");
    await(() -> "a scrub finds nothing", () -> scrubs("intact") > before + 1);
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
  void damage_is_found_and_repaired_without_a_request(String name, boolean isDeleted)
      throws IOException {
    start(name.equals("rows.mv") ? "mvstore" : "rocksdb", Limits.DEFAULT_SNAPSHOT_EVERY);
    node.stop(); // MVStore writes its file only now.
    node.start();
    String id = node.http().status().id();
    assertThat(node.http().put("a", CONTENT).statusCode()).isEqualTo(204);
    assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    assertThat(node.http().put("b", CONTENT).statusCode()).isEqualTo(204);
    Path file = TestDirectories.largestFile(node.data, name);

    if (isDeleted) {
      Files.delete(file);
    } else {
      TestDirectories.corrupt(file, FileDamage.usedLength(file) * 2L / 3);
    }

    await(() -> "a scrub finds the damage", () -> scrubs("damaged") > 0);
    awaitIntactScrub();
    assertThat(scrubs("damaged")).isEqualTo(1);
    assertThat(node.http().status().id()).isEqualTo(id);
    node.stop();
    // Rebuilds the store from the snapshot and the log.
    node.engine = node.engine.equals("mvstore") ? "rocksdb" : "mvstore";
    node.start();
    assertThat(node.http().get("/v1/values/a").body()).isEqualTo(CONTENT);
    assertThat(node.http().get("/v1/values/b").body()).isEqualTo(CONTENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void writes_snapshots_and_compactions_do_not_pass_for_damage(String engine) {
    start(engine, /* snapshotEvery= */ 10);
    for (int i = 0; i < 300; i++) {
      assertThat(node.http().put("v" + i % 7, "x".repeat(i * 10)).statusCode()).isEqualTo(204);
      if (i % 30 == 0) {
        assertThat(node.http().send("POST", "/v1/compaction", "").statusCode()).isBetween(200, 204);
      }
    }

    awaitIntactScrub();

    assertThat(scrubs("damaged") + scrubs("failed")).isZero();
  }
}
