// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the commands make of a backup at cluster version 5, which even Pawl 5.1 refused.
final class OldBackupTest {
  private static final Path GOLDEN = Path.of("src/test/golden/backups/too-old");

  @TempDir Path home;

  @BeforeEach
  void installKek() throws IOException {
    Files.setPosixFilePermissions(
        Files.copy(GOLDEN.resolve("test-kek"), home.resolve("kek")),
        PosixFilePermissions.fromString("rw-------"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup check", "backup list"})
  void a_command_that_reads_it_says_how_to_convert_it(String command) {
    assertRefused(run(command, GOLDEN.resolve("backup")));
  }

  @Test
  void it_is_not_restored() {
    assertRefused(
        run(
            "database restore",
            GOLDEN.resolve("backup"),
            "--node=n1",
            "--data=" + home.resolve("data"),
            "--store=mvstore"));
  }

  private Output run(String command, Path file, String... options) {
    List<String> arguments = new ArrayList<>(Splitter.on(' ').splitToList(command));
    arguments.add(file.toString());
    arguments.add("--kek=" + home.resolve("kek"));
    arguments.addAll(List.of(options));
    return Output.of(arguments.toArray(String[]::new));
  }

  private static void assertRefused(Output output) {
    assertThat(output.code()).as("%s", output).isEqualTo(11);
    assertThat(output.out() + output.err()).contains("CLUSTER_TOO_OLD", "`pawl backup create`");
  }
}
