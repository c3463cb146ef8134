// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static io.pawl.domain.markdown.Page.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.pawl.domain.markdown.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The code snippets in the documentation are quoted verbatim from programs that are tested.
final class DocumentationSnippetsTest {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```(?:java|xml)\\n(.*?)```");

  @ParameterizedTest
  @CsvSource({
    "docs/guides/getting-started.md, docs/examples/reminders/src/main/java/example/reminders/Reminders.java docs/examples/reminders/src/main/java/example/reminders/Main.java docs/examples/reminders/src/test/java/example/reminders/RemindersTest.java",
    "docs/guides/card-service.md, docs/examples/card-service/pom.xml docs/examples/card-service/src/main/java/example/cards/Cards.java",
    "docs/guides/property-test-an-application.md, docs/examples/notebook/pom.xml docs/examples/notebook/src/test/java/example/notebook/NotebookTest.java docs/examples/notebook/src/test/java/example/notebook/AsyncTicketsTest.java app/core/simulation/src/test/java/io/pawl/core/simulation/ApiKeysCheck.java",
    "docs/guides/add-a-storage-engine.md, app/core/simulation/src/test/java/io/pawl/core/simulation/EngineSwapTest.java",
  })
  void every_snippet_appears_in_its_source_file(Path page, String files) throws IOException {
    StringBuilder sources = new StringBuilder();
    for (String file : Splitter.on(' ').split(files)) {
      sources.append(Files.readString(ROOT.resolve(file)));
    }

    assertThat(CODE_BLOCK.matcher(Files.readString(ROOT.resolve(page))).results())
        .isNotEmpty()
        .allSatisfy(block -> assertThat(sources).contains(block.group(1)));
  }

  @Test
  void the_documented_layouts_match_the_javadoc() {
    Page page = Page.read(Path.of("docs/reference/formats.md"));
    // Classes in a table are only linked. The others are also quoted.
    Page prose = new Page(page.path(), page.text().replaceAll("(?m)^\\|.*", ""));

    assertThat(prose.linkedListings())
        .isNotEmpty()
        .allSatisfy(layout -> assertThat(page.text()).contains("```\n" + layout + "\n```"));
  }

  @ParameterizedTest
  @CsvSource({
    "model-data, Shop",
    "transactions, Shop",
    "read-and-watch, Shop",
    "run-a-job-on-one-instance, JobLease"
  })
  void a_guide_quotes_its_application(String guide, String application) throws IOException {
    String page = Files.readString(ROOT.resolve("docs/guides/" + guide + ".md"));
    Path source =
        ROOT.resolve(
            "app/core/simulation/src/test/java/io/pawl/core/simulation/" + application + ".java");

    assertThat(CODE_BLOCK.matcher(page).results())
        .flatMap(block -> List.of(block.group(1).split("\n\n", -1)))
        .isNotEmpty()
        .allSatisfy(declaration -> assertThat(source).content().contains(declaration));
  }
}
