// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.Plugin;
import io.pawl.core.Wordings;
import io.pawl.domain.fault.Recommendations;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Sentinels;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ErrorReferenceTest {
  private static final Path PAGE = Path.of("../../..", "docs", "reference", "errors.md");
  private static final Sentinels ALL =
      Problems.SENTINELS.with(CliError.values()).with(SecretCliError.values());

  /** Clients depend on the names and scripts on the exit codes, so changing either breaks them. */
  @Test
  void the_page_lists_every_sentinel() throws IOException {
    assertThat(Files.readAllLines(PAGE))
        .filteredOn(line -> line.startsWith("| `"))
        .containsExactlyElementsOf(ALL.stream().map(ErrorReferenceTest::row).toList());
  }

  @Test
  void descriptions_and_remedies_are_complete_sentences() {
    assertThat(ALL.stream())
        .allSatisfy(
            error -> {
              assertThat(error.description()).matches("[A-Z].*\\.").isNotEqualTo(error.remedy());
              assertThat(error.remedy()).matches("[A-Z].*\\.");
            });
  }

  private static String row(Sentinel error) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            error,
            Plugin.installed().exitCodeOf(error).code(),
            error.description(),
            remedies(error));
  }

  private static String remedies(Sentinel error) {
    return error.remedy()
        + Recommendations.forError(error)
            .map(
                advice ->
                    "<br>**Secret store:** %s<br>**Application:** %s"
                        .formatted(OperatorWording.INSTANCE.of(advice), Wordings.JAVA.of(advice)))
            .orElse("");
  }
}
