// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Keeps the code in {@code docs/how-to/add-a-storage-engine.md} identical to the tested sources.
 */
final class AddingAnEnginePageTest {

  @ParameterizedTest
  @ValueSource(classes = {SortedFileEngine.class, SortedFileEngineTest.class})
  void the_page_contains_the_current_source(Class<?> shown) throws IOException {
    String page =
        Files.readString(Path.of("..", "..", "docs", "how-to", "add-a-storage-engine.md"));
    String source =
        Files.readString(Path.of("src/test/java", shown.getName().replace('.', '/') + ".java"));

    assertThat(page)
        .contains(source.substring(source.lastIndexOf("\nimport ")).split("\n\n", 2)[1]);
    assertThat(page).contains("```services\n" + SortedFileEngine.class.getName() + "\n");
  }
}
