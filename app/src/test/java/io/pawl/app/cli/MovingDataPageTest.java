// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands in docs/how-to/move-data.md, in order. */
@Tag("faults")
final class MovingDataPageTest {
  @TempDir Path home;

  @Test
  void the_documented_commands_lose_nothing() throws IOException, InterruptedException {
    assertThat(new Shell(home).runPage("how-to/move-data.md"))
        .containsSubsequence(
            "The cluster has no quorum. Newest log: n1.",
            "n1 is the first member of cluster ",
            "s3cret",
            "The cluster has no quorum. Newest log: n1",
            " has the newest log",
            "RECOVERY_UNSAFE",
            "n1 is the first member of cluster ",
            "acknowledged");
  }
}
