// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the {@code pawl} command without a plug-in. */
final class PawlTest extends CommandLineContract {
  @Test
  void it_has_only_the_commands_of_the_core() {
    assertThat(Pawl.commandLine().getSubcommands())
        .containsKeys("status", "members", "backup", "rekey", "database", "certs", "kek")
        .doesNotContainKeys("serve", "init", "get", "login");
  }
}
