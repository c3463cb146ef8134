// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.Patch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/// Runs the real campaign on a build with a planted bug, which the matching oracle must report.
///
/// @param directory receives the patched classes
record Controls(Path directory) {
  /// Asserts that one round of a scenario fails with a message.
  void assertFails(Patch bug, String scenario, String message) throws IOException {
    assertFails(bug, 1, scenario, message);
  }

  /// Like the other overload, with the schedule of a given seed.
  void assertFails(Patch bug, int seed, String scenario, String message) throws IOException {
    // The startup cache is shared, and must not be rebuilt with a bug.
    List<String> options =
        List.of(
            "seed=" + seed, "cluster=1", "rounds=1", "scenario=" + scenario, "startup.cache=false");
    List<Path> overlay = List.of(bug.compile(directory));
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int exitCode = Sandbox.run(overlay, options, new PrintStream(output, true, UTF_8));

    // The members' logs follow the failure, and could contain the message by chance.
    assertThat(output.toString(UTF_8).split("== State of", 2)[0])
        .containsSubsequence("FAILED: ", message);
    assertThat(exitCode).isOne();
  }
}
