// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.CommandLineContract;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.domain.markdown.Page;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code pawl} command with the secret store's subcommands. */
final class SecretStorePluginTest extends CommandLineContract {
  @Test
  void the_help_lists_the_commands_of_the_core_first() {
    assertThat(Output.of("--help").out())
        .containsSubsequence(
            "\nCluster:\n  status ",
            "\n  backup ",
            "\nThe cluster's keys:\n",
            "\nTools:\n",
            "\nThe secret store:\n",
            "\n  init ",
            "\nSecrets:\n  put ",
            "\nAccess control:\n",
            "\n  deny ")
        .containsOnlyOnce("\n  status ")
        .containsOnlyOnce("\n  deny ");
  }

  @Test
  void an_alias_has_the_help_of_its_command() {
    assertThat(Output.of("help", "ls")).isEqualTo(Output.of("help", "list"));
  }

  @ParameterizedTest
  @CsvSource({
    "put password=hunter2, Expected PATH",
    "put password=hunter2/x secret/db, Expected PATH",
    "patch password=hunter2 user=a, Expected PATH",
    "auth config oidc_client_secret=hunter2, Expected METHOD",
    "get password=hunter2, Expected PATH",
    "api post password=hunter2, Expected PATH",
    "get secret/db password=hunter2, password=...",
    "putt secret/db user=a password=hunter2, password=...",
    "put secret/db --password=hunter2, --password=...",
    "put secret/db --if-version password=hunter2, password=..."
  })
  void a_misplaced_field_is_neither_sent_nor_shown(String arguments, String problem) {
    Output output = Output.of(arguments.split(" ", -1));

    assertThat(output.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(output.err()).contains(problem).doesNotContain("hunter2");
  }

  @Test
  void a_secret_is_not_sent_to_a_remote_host_without_tls() {
    assertThat(Output.withInput("s3cret", "put", "a", "--addr", "http://192.0.2.1:8200").err())
        .startsWith("TLS_REQUIRED: ")
        .contains("--insecure");
  }

  @Test
  void the_reference_matches_the_help_of_every_command_that_the_core_lacks() {
    String core = Page.read(Path.of("docs/reference/cli.md")).text();

    assertThat(Page.read(Path.of("docs/secrets/reference/cli.md")).text())
        .contains(referenceRows().filter(row -> !core.contains(row)).collect(joining()));
  }
}
