// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

final class ProgressTest {
  @Test
  void a_terminal_gets_one_line_per_step_which_is_rewritten_when_it_changes() {
    assertThat(stderrOfSomeSteps(/* isTerminal= */ true))
        .isEqualTo(
            "\rWaiting...\n\rCopying: 1 MiB (25%)\rCopying: 4 MiB (100%)\n\rReading: 2 MiB\n");
  }

  @Test
  void a_file_or_a_pipe_gets_nothing() {
    assertThat(stderrOfSomeSteps(/* isTerminal= */ false)).isEmpty();
  }

  private static String stderrOfSomeSteps(boolean isTerminal) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    OutputStream out = OutputStream.nullOutputStream();
    Console console = new Console(out, err, isTerminal);
    try (Progress progress = new Progress(console)) {
      progress.show("Waiting");
      progress.show("Copying", 1 << 20, 4 << 20);
      progress.show("Copying", (1 << 20) + 1, 4 << 20);
      progress.show("Copying", 4 << 20, 4 << 20);
      progress.show("Reading", 2 << 20, 0);
    }
    return err.toString(UTF_8);
  }
}
