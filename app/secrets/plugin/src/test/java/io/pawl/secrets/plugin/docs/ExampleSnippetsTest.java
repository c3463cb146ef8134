// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.markdown.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guides to the Java client quote the example project, which is tested. */
final class ExampleSnippetsTest {
  private static final Path EXAMPLE = Page.ROOT.resolve("docs/secrets/example");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```(?:java|xml)\\n(.*?)```");

  @ParameterizedTest
  @CsvSource({"encrypt-files.md, Example.java", "clients.md, Payments.java"})
  void every_snippet_appears_in_its_source_file(String page, String program) throws IOException {
    String sources =
        Files.readString(EXAMPLE.resolve("pom.xml"))
            + Files.readString(EXAMPLE.resolve("src/main/java/example").resolve(program));

    assertThat(CODE_BLOCK.matcher(Page.read(Path.of("docs/secrets", page)).text()).results())
        .hasSize(2)
        .allSatisfy(block -> assertThat(sources).contains(block.group(1)));
  }
}
