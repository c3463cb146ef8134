// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.markdown.Page;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code pawl} command without a plug-in. */
final class PawlTest extends CommandLineContract {
  @Test
  void it_has_only_the_commands_of_the_core() {
    assertThat(Pawl.commandLine().getSubcommands())
        .containsKeys("status", "members", "backup", "rekey", "database", "certs", "kek")
        .doesNotContainKeys("serve", "init", "get", "login");
  }

  @Test
  void an_option_defaults_to_its_environment_variable(@TempDir Path home) {
    Shell shell = new Shell(home, Map.of("PAWL_ADDR", "http://127.0.0.1:1"));

    assertThat(shell.run("! pawl keys list --timeout 0.1")).startsWith("NO_LEADER: ");
  }

  @Test
  void the_reference_matches_the_help_of_every_command() {
    assertThat(Page.read(Path.of("docs/reference/cli.md")).text())
        .contains(referenceRows().collect(joining()));
  }
}
