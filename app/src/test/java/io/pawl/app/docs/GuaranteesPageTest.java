// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GuaranteesPageTest {
  private static final Path DOCS = Path.of("..", "docs");
  private static final Pattern LINK = Pattern.compile("\\[`(\\w+)`]\\((\\S+\\.java)\\)");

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
}
