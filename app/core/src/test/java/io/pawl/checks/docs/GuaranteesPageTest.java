// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.markdown.Page;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the tests that the guarantees and the threat model cite.
final class GuaranteesPageTest {
  private static final Pattern CITATION = Pattern.compile("\\[`(\\w+)`]\\((\\S+\\.java)\\)");

  /// A table whose last column is headed "Test". Group 1 holds its rows.
  private static final Pattern TABLE = Pattern.compile("(?m)\\| Test \\|\n[-|]+\n((?:\\|.*\n)+)");

  private static final List<Page> PAGES =
      Stream.of("guarantees.md", "threat-model.md")
          .map(name -> Page.read(Path.of("docs/design", name)))
          .toList();

  private record Citation(String test, Path file) {}

  @Test
  void every_guarantee_cites_a_test() {
    for (Page page : PAGES) {
      assertThat(TABLE.matcher(page.text()).results().flatMap(table -> table.group(1).lines()))
          .isNotEmpty()
          .allMatch(CITATION.asPredicate(), "cites a test");
    }
  }

  @Test
  void every_citation_names_the_class_that_it_links_to() {
    assertThat(PAGES.stream().flatMap(GuaranteesPageTest::citationsIn))
        .isNotEmpty()
        .allSatisfy(citation ->
            assertThat(Page.ROOT.resolve(citation.file()))
                .content()
                .contains("class " + citation.test() + " "));
  }

  private static Stream<Citation> citationsIn(Page page) {
    return CITATION
        .matcher(page.text())
        .results()
        .map(link ->
            new Citation(link.group(1), page.path().resolveSibling(link.group(2)).normalize()));
  }
}
