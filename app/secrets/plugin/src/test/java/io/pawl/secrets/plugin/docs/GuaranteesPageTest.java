// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GuaranteesPageTest {
  private static final Path DOCS = Path.of("../../..", "docs");
  private static final Pattern LINK = Pattern.compile("\\[`(\\w+)`]\\((\\S+\\.java)\\)");

  /** Starts a guarantee that does not apply to other applications on the core. */
  private static final String SECRET_STORE_MARK = "**Secret store:**";

  private static final Pattern SECRET_STORE_PATH = Pattern.compile("/app/(src|secrets)/");

  @ParameterizedTest
  @ValueSource(strings = {"design/guarantees.md", "design/threat-model.md"})
  void every_test_that_the_page_cites_exists(String page) throws IOException {
    List<MatchResult> tests = LINK.matcher(Files.readString(DOCS.resolve(page))).results().toList();

    assertThat(tests).isNotEmpty();
    for (MatchResult test : tests) {
      assertThat(DOCS.resolve(page).resolveSibling(test.group(2)))
          .content()
          .contains("class " + test.group(1) + " ");
    }
  }

  @Test
  void every_guarantee_of_the_core_cites_a_test_that_runs_without_the_secret_store()
      throws IOException {
    List<String> rows =
        Files.readAllLines(DOCS.resolve("design/guarantees.md")).stream()
            .filter(line -> line.startsWith("| ") && !line.equals("| Guarantee | Test |"))
            .filter(row -> !row.startsWith("| " + SECRET_STORE_MARK))
            .toList();

    assertThat(rows).isNotEmpty();
    assertThat(rows)
        .filteredOn(row -> !citesTestOfCore(row))
        .as("Guarantees that need a test on the core, or the mark %s", SECRET_STORE_MARK)
        .isEmpty();
  }

  private static boolean citesTestOfCore(String row) {
    return LINK.matcher(row)
        .results()
        .anyMatch(test -> !SECRET_STORE_PATH.matcher(test.group(2)).find());
  }
}
