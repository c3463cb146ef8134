// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A flush can take longer than closing a store waits for, on a slow disk or in a large store.
@Tag("faults")
final class SlowFlushTest {
  private static final int ROWS = 16;
  private static final String VALUE = "x".repeat(200_000);

  /// Each row takes two commits of the engine, so the whole flush takes six seconds.
  private static final Duration COMMIT_DELAY = Duration.ofMillis(200);

  @TempDir Path home;

  @Test
  void a_member_keeps_the_effects_of_an_applied_entry_that_is_damaged_in_its_log()
      throws IOException {
    FaultyEngine engine = new FaultyEngine();
    try (Nodes nodes = new Nodes(home, 1)) {
      NodeBuilder builder = nodes.builder(0).store(engine).maxCacheSize(64 << 20);
      Node node = nodes.start(0, builder.scrubInterval(Duration.ofSeconds(1)));
      node.awaitReady(TIMEOUT);
      for (int row = 0; row < ROWS; row++) {
        join(Ledger.put(node.database(), "row " + row, VALUE));
      }
      CompletableFuture<Void> reopened = new CompletableFuture<>();
      engine.beforeCommit = () -> Uninterruptibles.sleepUninterruptibly(COMMIT_DELAY);
      engine.beforeOpen =
          () -> {
            engine.beforeCommit = () -> {};
            reopened.complete(null);
          };

      TestDirectories.corrupt(TestDirectories.largestFile(home, "log_.*"), 3L * VALUE.length());
      join(reopened);

      node.awaitReady(TIMEOUT);
      for (int row = 0; row < ROWS; row++) {
        assertThat(join(Ledger.get(node.database(), "row " + row))).contains(VALUE);
      }
    }
  }
}
