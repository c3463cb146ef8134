// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands in docs/how-to/members.md, in order. */
@Tag("faults")
final class MembersPageTest {
  @TempDir Path home;

  @Test
  void the_documented_commands_work() throws IOException, InterruptedException {
    String output = new Shell(home).runPage("how-to/members.md");

    assertThat(output)
        .contains("MEMBER_REMOVED")
        .containsSubsequence(
            "n1 is the first member of cluster ",
            "stored: app/db/password, version 1",
            "removed: n3",
            " bytes to pawl.backup.",
            "all ciphertexts were decrypted successfully.",
            "m1 is the first member of cluster ",
            "s3cret",
            "no majority",
            "Unreachable members: n1.",
            "n2 is the first member of cluster ",
            "s3cret");
  }
}
