// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.docs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.cli.Shell;
import io.pawl.domain.markdown.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that a guide passes only if its commands work as documented.
final class GuideFailureTest {
  @TempDir private Path home;

  private void run(String markdown) throws IOException {
    Guide.of(new Page(Path.of("page.md"), markdown)).run(new Shell(home, Map.of()));
  }

  @Test
  void blocks_share_a_shell_and_their_output_may_be_abridged() throws IOException {
    run(
        """
        1. In a list:
           ```sh
           read -r name <<END
           world
           END
           ```
        ```sh
        # Not tested: it fails.
        false
        ```
        ```sh
        echo "hello   $name at $(date)"; echo omitted; printf bye
        ```
        ```output
        hello world at ...
        bye
        ```
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```sh\nfalse | cat\ntrue\n```",
        "```sh\nexit 0\n```",
        "```sh\necho abc\n```\n```output\nb\n```",
        "```sh\necho a; echo b\n```\n```output\nb\na\n```",
        "```sh\necho a\n```\n```sh\ntrue\n```\n```output\na\n```",
        "No commands",
      })
  void a_failed_command_or_different_output_fails_the_guide(String markdown) {
    assertThatThrownBy(() -> run(markdown)).isInstanceOf(AssertionError.class);
  }
}
