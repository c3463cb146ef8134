// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.Formats;
import io.pawl.domain.markdown.Page;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The reference of the data formats has exactly the tables and the opcodes of the state machine.
/// [DocumentationSnippetsTest] checks that it quotes each layout correctly.
final class FormatsPageTest {
  private final Page page = Page.read(Path.of("docs/reference/formats.md"));
  private final String layouts = String.join("\n", page.linkedListings());

  @Test
  void the_documented_tables_are_exactly_the_stored_ones() {
    assertThat(findAll("(?m)^(?:key +)?\"(![a-z][a-z:|-]*)\"", layouts).distinct())
        .containsExactlyInAnyOrderElementsOf(Formats.tables());
  }

  @Test
  void the_documented_commands_are_exactly_the_decoded_ones() {
    assertThat(findAll("(?m)^([0-9a-f]{2}) [a-z]", layouts).distinct())
        .containsExactlyInAnyOrderElementsOf(Formats.opcodes());
  }

  @Test
  void every_opcode_is_listed_once() {
    Stream<String> firstColumn = findAll("(?m)^\\|([^|]*)\\|", page.section("Log entries").text());

    assertThat(firstColumn.flatMap(cell -> findAll("`([0-9a-f]{2})`", cell)))
        .containsOnlyOnceElementsOf(Formats.opcodes());
  }

  private static Stream<String> findAll(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
  }
}
